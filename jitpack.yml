# Read by builders that make artifacts from a git repository, such as JitPack.
jdk:
  - openjdk25
install:
  - mvn -B -ntp -Pquick install
