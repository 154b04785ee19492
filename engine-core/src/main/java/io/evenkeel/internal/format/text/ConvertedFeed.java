package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.compression.ByteFeed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Text of any charset as UTF-8. Malformed bytes become 0xFF, which is malformed in UTF-8 too, so that the downstream
 * decoder handles them. Confined to the task's thread.
 */
final class ConvertedFeed implements ByteFeed {

    private static final byte NO_TEXT = (byte) 0xFF;

    private final ByteFeed bytes;
    private final CharsetDecoder decoder;
    private final ByteBuffer source;
    private final CharBuffer characters;

    /** The number of unread bytes of the piece. */
    private long leftOfPiece;

    /** Whether the input has ended, and whether all of it is converted. */
    private boolean exhausted;

    private boolean done;
    private byte[] converted = new byte[0];
    private int next;

    /** The number of bytes converted before the current buffer. */
    private long before;

    private long boundary;

    /**
     * Takes ownership of the bytes and closes them.
     *
     * @param pieceBytes how many of them belong to the piece
     */
    ConvertedFeed(ByteFeed bytes, Charset charset, long pieceBytes, int bufferBytes) {
        this.bytes = bytes;
        this.decoder = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        this.source = ByteBuffer.allocate(Math.max(16, bufferBytes)).flip();
        this.characters = CharBuffer.allocate(Math.max(16, bufferBytes));
        this.leftOfPiece = pieceBytes;
        this.boundary = pieceBytes == 0 ? 0 : Long.MAX_VALUE;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (next == converted.length) {
            if (done) {
                return -1;
            }
            before += converted.length;
            next = 0;
            fill();
            converted = convert();
        }
        int given = Math.min(length, converted.length - next);
        System.arraycopy(converted, next, target, offset, given);
        next += given;
        return given;
    }

    /** Refills the buffer; reads nothing after the piece until the whole piece is converted. */
    private void fill() throws IOException {
        source.compact();
        long wanted = boundary == Long.MAX_VALUE ? Math.min(source.remaining(), leftOfPiece) : source.remaining();
        if (wanted > 0 && !exhausted) {
            int read = bytes.read(source.array(), source.position(), (int) wanted);
            exhausted = read < 0;
            source.position(source.position() + Math.max(0, read));
            leftOfPiece -= Math.min(leftOfPiece, Math.max(0, read));
        }
        source.flip();
    }

    private byte[] convert() {
        characters.clear();
        CoderResult result = decoder.decode(source, characters, exhausted);
        done = exhausted && result.isUnderflow();
        if (done) {
            decoder.flush(characters);
        }
        characters.flip();
        byte[] text = characters.toString().getBytes(StandardCharsets.UTF_8);
        if (result.isError()) {
            source.position(source.position() + result.length());
            text = Arrays.copyOf(text, text.length + 1);
            text[text.length - 1] = NO_TEXT;
        }
        if (leftOfPiece == 0 && boundary == Long.MAX_VALUE && result.isUnderflow()) {
            boundary = before + text.length;
        }
        return text;
    }

    @Override
    public long boundary() {
        return boundary;
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
