package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.log.ApplicationLog;
import io.evenkeel.internal.skew.diagnosis.log.DatasetLog;
import io.evenkeel.internal.skew.diagnosis.log.ExecutorLog;
import io.evenkeel.internal.skew.diagnosis.log.JobLog;
import io.evenkeel.internal.skew.diagnosis.log.StageLog;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Spark's monitoring REST API below {@code /api/v1}, with the same addresses, parameters and fields, for tools that
 * know it. Immutable.
 */
final class RestInterface implements Function<Request, Answer> {

    /** The Spark version whose responses these imitate. */
    private static final String VERSION = "4.2.0";

    private static final JsonFactory FACTORY = new JsonFactory();

    private final Applications applications;

    RestInterface(Applications applications) {
        this.applications = applications;
    }

    @Override
    public Answer apply(Request request) {
        if (request.part(0).equals("version")) {
            return json(json -> {
                json.writeStartObject();
                json.writeStringProperty("spark", VERSION);
                json.writeEndObject();
            });
        }
        if (!request.part(0).equals("applications")) {
            return Answer.notFound("HTTP 404 Not Found");
        }
        if (request.path().size() == 1) {
            return json(json -> list(json, request));
        }
        Optional<ShownApplication> application = applications.find(request.part(1));
        if (application.isEmpty()) {
            return Answer.notFound("no such app: " + request.part(1));
        }
        if (request.part(2).equals("executors") && request.part(4).equals("threads")) {
            return ThreadDumps.json(application.get(), request.part(3));
        }
        Applications.Entry entry = application.get().entry();
        return application.get().look(log -> answer(entry, log, request.below(2)));
    }

    static Answer json(Consumer<JsonGenerator> content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes)) {
            content.accept(json);
        }
        return Answer.json(bytes.toByteArray());
    }

    private void list(JsonGenerator json, Request request) {
        List<String> states = request.values("status");
        json.writeStartArray();
        applications.list().stream()
                .filter(entry -> states.isEmpty() || states.contains(entry.isRunning() ? "running" : "completed"))
                .limit(request.number("limit", Integer.MAX_VALUE))
                .forEach(entry -> RestParts.application(json, entry));
        json.writeEndArray();
    }

    private static Answer answer(Applications.Entry entry, ApplicationLog log, Request request) {
        int id = Request.count(request.part(1));
        return switch (request.part(0)) {
            case "" -> json(json -> RestParts.application(json, entry));
            case "jobs" -> request.path().size() == 1 ? jobs(log, request) : job(log, id, request.part(1));
            case "stages" -> RestStages.answer(log, request.below(1));
            case "executors", "allexecutors" -> executors(log, request.part(0).equals("allexecutors"));
            case "storage" -> datasets(log, request);
            case "environment" -> json(json -> RestParts.environment(json, log.details()));
            default -> Answer.notFound("HTTP 404 Not Found");
        };
    }

    private static Answer jobs(ApplicationLog log, Request request) {
        List<String> states = upper(request.values("status"));
        Map<Integer, List<StageLog>> attempts = JobState.attempts(log);
        List<JobLog> jobs = new ArrayList<>(log.jobs());
        jobs.sort(Comparator.comparingInt(JobLog::id).reversed());
        return json(json -> {
            json.writeStartArray();
            for (JobLog job : jobs) {
                JobState state = JobState.of(log, job, attempts);
                if (states.isEmpty() || states.contains(state.status())) {
                    RestParts.job(json, state);
                }
            }
            json.writeEndArray();
        });
    }

    private static Answer job(ApplicationLog log, int id, String asked) {
        return log.job(id)
                .map(job -> json(json -> RestParts.job(json, JobState.of(log, job, JobState.attempts(log)))))
                .orElseGet(() -> Answer.notFound("unknown job: " + asked));
    }

    static List<String> upper(List<String> words) {
        return words.stream().map(word -> word.toUpperCase(Locale.ROOT)).toList();
    }

    private static Answer executors(ApplicationLog log, boolean all) {
        ExecutorSums[] sums = ExecutorSums.of(log);
        List<ExecutorLog> executors = log.executors();
        return json(json -> {
            json.writeStartArray();
            for (int i = 0; i < executors.size(); i++) {
                if (all || executors.get(i).removed() == 0) {
                    RestParts.executor(json, executors.get(i), sums[i], log.details());
                }
            }
            json.writeEndArray();
        });
    }

    private static Answer datasets(ApplicationLog log, Request request) {
        if (!request.part(1).equals("rdd")) {
            return Answer.notFound("HTTP 404 Not Found");
        }
        if (request.path().size() == 2) {
            return json(json -> {
                json.writeStartArray();
                Datasets.cached(log).forEach(dataset -> RestParts.dataset(json, dataset));
                json.writeEndArray();
            });
        }
        int id = Request.count(request.part(2));
        Optional<DatasetLog> found = Datasets.cached(log).stream()
                .filter(dataset -> dataset.id() == id)
                .findFirst();
        return found.map(dataset -> json(json -> RestParts.dataset(json, dataset)))
                .orElseGet(() -> Answer.notFound("no rdd found w/ id " + request.part(2)));
    }
}
