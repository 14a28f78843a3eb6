// Applies patches to real folders, directly and with git.

#include "common/output/file_patch.h"
#include "common/output/output_folder.h"
#include "oracle/processes.h"
#include "pairing/pair_inputs.h"
#include "support/registry.h"

#include <QTemporaryDir>

using namespace halab;
using namespace halab::test;

namespace {

const edit::FileTexts filesBeforePatch{{"mon/a.yml", "a\n"}, {"second/etc/b", "b"}, {"mon/c.yml", "c\n"}};

app::FilePatch makeMixedPatch(const std::string& folder)
{
    writeTexts(filesBeforePatch, QString::fromStdString(folder));
    return app::makeFilePatch({.folder = folder, .base = folder, .texts = filesBeforePatch},
        {{"mon/a.yml", "changed\n"}, {"new/d", "d\n"}}, {"second/etc/b", "mon/c.yml"})
        .value();
}

/// Returns the standard output of a shell command that runs in `folder`.
QString runInFolder(const QTemporaryDir& folder, const std::string& command)
{
    return run("sh", {"-c", "cd \"$0\" && " + QString::fromStdString(command), folder.path()}).out;
}

} // namespace

class FilePatchTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void changesAddsAndRemovesFiles_data()
    {
        QTest::addColumn<QString>("subfolder");
        QTest::addColumn<bool>("usesGit");
        QTest::newRow("directly") << "mon" << false;
        QTest::newRow("git, at the top") << "." << true;
        QTest::newRow("git, in a subfolder") << "my ops/x" << true;
        QTest::newRow("git, in a subfolder that is named like a path") << "mon" << true;
    }
    void changesAddsAndRemovesFiles()
    {
        QFETCH(QString, subfolder);
        QFETCH(bool, usesGit);
        const QTemporaryDir top, other;
        runInFolder(top, "git init -q");
        const auto patch = makeMixedPatch(top.filePath(subfolder).toStdString());
        writeTexts({{"patch", patch.toUnifiedDiff()}}, other.path());
        if (usesGit)
            runInFolder(other, patch.formatGitCommand() + " <patch");
        else
            QVERIFY(patch.apply());
        QCOMPARE(runInFolder(top, "cd '" + subfolder.toStdString() + "' && find * | sort && cat mon/a.yml"),
            "mon\nmon/a.yml\nnew\nnew/d\nchanged\n");
        if (!usesGit)
            QCOMPARE(runInFolder(top, "cd mon/.halab-backup && cat 1.new-files 1/second/etc/b"), "new/d\nb");
    }

    void removesNothingIfItFails_data()
    {
        QTest::addColumn<QString>("obstacle");
        QTest::newRow("a new file cannot be written") << "touch new";
        QTest::newRow("the backup folder is a link") << "ln -s other .halab-backup";
    }
    void removesNothingIfItFails()
    {
        QFETCH(QString, obstacle);
        const QTemporaryDir top;
        const auto patch = makeMixedPatch(top.path().toStdString());
        runInFolder(top, "mkdir other && " + obstacle.toStdString());
        QVERIFY(!patch.apply());
        QCOMPARE(runInFolder(top, "ls -A other; cat mon/* second/etc/b"), "a\nc\nb");
    }

    void outputDoesNotFollowLinkedFolder()
    {
        const QTemporaryDir top;
        runInFolder(top, "mkdir out other && ln -s ../other out/secrets");
        QVERIFY(!app::writeOutputFolder(top.filePath("out").toStdString(), {.files = {{"secrets/key", {"x"}}}}));
        QCOMPARE(runInFolder(top, "ls -A other"), "");
    }

    void warnsThatGitResetsMode()
    {
        const QTemporaryDir top;
        const auto patch = makeMixedPatch(top.path().toStdString());
        runInFolder(top, "chmod 644 mon/a.yml && chmod 600 mon/c.yml");
        QCOMPARE(patch.describeGitRisk(), "");
        runInFolder(top, "chmod 640 mon/a.yml");
        QVERIFY(patch.describeGitRisk().contains("mon/a.yml"));
    }
};

HALAB_TEST(FilePatchTest, "file_patch")
#include "file_patch_test.moc"
