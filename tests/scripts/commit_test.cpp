// Tests which commit a build reports, in a Git clone and in a source archive.

#include "scripts/shell.h"
#include "support/registry.h"

using namespace halab::test;

class ScriptsCommitTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void embedsCommitId_data()
    {
        QTest::addColumn<QString>("setupCommand"); // shell commands that create `sources` from `clone`
        QTest::addColumn<QString>("expectedCommit");
        QTest::newRow("a clone") << "cp -a clone sources"
                                 << "$commit";
        QTest::newRow("a clone with a tag") << "cp -a clone sources; git -C sources tag -m v1 v1"
                                            << "$commit";
        QTest::newRow("a changed clone") << "cp -a clone sources; echo >>sources/.gitattributes"
                                         << "$commit-changed";
        QTest::newRow("an archive, unpacked in another repository")
            << "git init -q; git commit -qm other --allow-empty; git -C clone archive --prefix=sources/ @ | tar -x"
            << "$commit";
        QTest::newRow("a copy without git") << "cp -a clone sources; rm -rf sources/.git"
                                            << "unknown";
    }
    void embedsCommitId()
    {
        QFETCH(QString, setupCommand);
        QFETCH(QString, expectedCommit);
        if (findInstalledProgram("git").isEmpty())
            QSKIP("git is not installed");
        const auto result = runBash("export HOME=$PWD XDG_CONFIG_HOME=$PWD\n"
                                    "git config --global user.name a; git config --global user.email a@example.org\n"
                                    "mkdir -p clone/cmake; cp \"$SOURCES/.gitattributes\" clone\n"
                                    "printf '$%s$\\n' Format:%H >clone/cmake/commit.txt\n"
                                    "git -C clone init -q; git -C clone add .; git -C clone commit -qm first\n"
                                    "commit=$(git -C clone rev-parse --short=8 @)\n" +
            setupCommand +
            "\ncmake -DSOURCES=$PWD/sources -DHEADER=$PWD/commit.h -P \"$SOURCES/cmake/name_commit.cmake\"\n"
            "cat commit.h; grep -qx \"#define HALAB_COMMIT \\\"" +
            expectedCommit + "\\\"\" commit.h");
        QVERIFY2(result.code == 0, result.out.constData());
    }
};

HALAB_TEST(ScriptsCommitTest, "commit")
#include "commit_test.moc"
