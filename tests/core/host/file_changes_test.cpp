// Tests Disk::apply() on the real file system. Any failure must leave the folder unchanged.

#include "base/hash.h"
#include "host/loopback/file_journal.h"
#include "host/world.h"
#include "support/registry.h"

#include <QDirIterator>
#include <QTemporaryDir>

#include <csignal>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace halab;

class FileChangesTest : public QObject {
    Q_OBJECT

    using Action = loopback::JournalEntry::Action;

    std::unique_ptr<QTemporaryDir> m_folder;
    const std::string m_large = std::string(5000, 'x');

    std::string path(const std::string& name) const { return m_folder->path().toStdString() + "/" + name; }
    static Status apply(const FileChanges& changes) { return makeMachineHost()->host().disk().apply(changes); }

    FileChanges sampleChanges() const
    {
        return {{{path("a"), {"new"}}, {path("b"), {std::nullopt}}, {path("c/d/e"), {"new", 0755}},
            {path("y"), {m_large}}, {path("z"), {"new"}}}};
    }

    /// Returns the sorted entries of the folder tree as "name=first three bytes".
    QString listing() const
    {
        QStringList entries;
        for (QDirIterator walk(m_folder->path(), QDir::AllEntries | QDir::NoDotAndDotDot, QDirIterator::Subdirectories);
             walk.hasNext();) {
            QFile file(walk.next());
            entries << walk.fileName() + "=" + (file.open(QIODevice::ReadOnly) ? file.read(3) : "");
        }
        entries.sort();
        return entries.join(' ');
    }

    /// Applies sampleChanges() in a child process whose file size limit is too small for the large file. `onLimit`
    /// handles SIGXFSZ. Returns the child's wait status. Exit code 1 means that the expected write error occurred.
    int applyWithSizeLimit(void (*onLimit)(int)) const
    {
        const pid_t child = ::fork();
        if (child == 0) {
            const rlimit limit{2000, 2000}; // The journal fits.
            ::setrlimit(RLIMIT_FSIZE, &limit);
            std::signal(SIGINT, SIG_DFL);
            std::signal(SIGXFSZ, onLimit);
            const auto status = apply(sampleChanges());
            ::_exit(!status && status.error().message == "write " + path("y") + ": file too large" ? 1 : 0);
        }
        int status = 0;
        ::waitpid(child, &status, 0);
        return status;
    }

    /// Leaves a journal in `folder`, as a process does that is killed after it has planned `entries`.
    void abandonJournal(const std::string& folder, std::vector<loopback::JournalEntry> entries) const
    {
        loopback::FileJournal journal(path(folder));
        entries.push_back({.action = Action::Add, .path = "never-written"});
        QVERIFY(!journal.open(true) && !journal.begin(std::move(entries), false));
    }

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        QVERIFY(apply({{{path("a"), {"old", 0600}}, {path("b"), {"old"}}, {path("y"), {"old"}}}}));
    }

    void appliesAllChanges()
    {
        QVERIFY(apply(sampleChanges()));
        QCOMPARE(listing(), "a=new c= d= e=new y=xxx z=new");
        QVERIFY(!QFileInfo(m_folder->filePath("a")).permission(QFile::ReadGroup));
        QVERIFY(QFileInfo(m_folder->filePath("c/d/e")).permission(QFile::ExeOther));
    }

    void keepsOldFilesIfAWriteFails()
    {
        const int status = applyWithSizeLimit(SIG_IGN);
        QVERIFY(WIFEXITED(status) && WEXITSTATUS(status) == 1);
        QCOMPARE(listing(), "a=old b=old y=old");
    }

    void cleansUpBeforeAnInterruptEndsTheProcess()
    {
        const int status = applyWithSizeLimit([](int) { std::raise(SIGINT); });
        QVERIFY(WIFSIGNALED(status) && WTERMSIG(status) == SIGINT);
        QCOMPARE(listing(), "a=old b=old y=old");
    }

    void restoresOldFilesIfARenameFails()
    {
        auto conflicting = sampleChanges();
        conflicting.files[path("z/inside")] = {"makes z a folder after z was staged"};
        const auto status = apply(conflicting);
        QVERIFY(!status);
        QCOMPARE(status.error().message, "rename " + path("z") + ": is a directory");
        QCOMPARE(listing(), "a=old b=old y=old");
    }

    void takesBackAnOverwrite_data()
    {
        QTest::addColumn<QByteArray>("found"); // after "1 2 3 4" was to become "1 new 3 4"
        QTest::addColumn<QByteArray>("expected");
        QTest::addColumn<bool>("isReported");
        const auto add = [](const char* name, const char* found, const char* expected, bool isReported = false) {
            QTest::newRow(name) << QByteArray(found).replace(' ', '\n') << QByteArray(expected).replace(' ', '\n')
                                << isReported;
        };
        add("not begun", "1 2 3 4", "1 2 3 4");
        add("half written", "1 new 4", "1 2 3 4");
        add("written", "1 new 3 4", "1 2 3 4");
        add("old and edited", "1 2 3 4 mine", "1 2 3 4 mine");
        add("new and edited", "1 new 3 4 mine", "1 2 3 4 mine");
        add("edited in the change", "1 newer 3 4", "1 newer 3 4", true);
    }
    void takesBackAnOverwrite()
    {
        QFETCH(const QByteArray, found);
        QFETCH(const QByteArray, expected);
        QFETCH(const bool, isReported);
        const std::string before = "1\n2\n3\n4", content = found.toStdString();
        QVERIFY(apply({{{path("a"), {content}}}}));
        abandonJournal("", {{.action = Action::Overwrite, .path = "a", .before = before, .after = "1\nnew\n3\n4"}});
        const auto recovery = loopback::recoverFolder(path(""));
        QVERIFY(recovery && recovery->isRolledBack);
        const auto machine = makeMachineHost();
        QCOMPARE(machine->host().disk().read(path("a")).value(), expected.toStdString());
        QCOMPARE(recovery->editedFiles.size(), std::size_t(isReported));
        for (const auto& file : recovery->editedFiles)
            QCOMPARE(machine->host().disk().read(file.second).value(), before);
    }

    void refusesAJournalThatLeavesItsFolder_data()
    {
        QTest::addColumn<QString>("name");
        for (const char* name : {"../a", "link/a", ".git/a"})
            QTest::newRow(name) << name;
    }
    void refusesAJournalThatLeavesItsFolder()
    {
        QFETCH(const QString, name);
        QVERIFY(apply({{{path("c/.git/a"), {"old"}}}}) && ::symlink("..", path("c/link").c_str()) == 0);
        abandonJournal("c/", {{.action = Action::Add, .path = name.toStdString(), .checksum = sha256Hex("old")}});
        QVERIFY(!loopback::recoverFolder(path("c")));
        QVERIFY(QFile::exists(m_folder->filePath("c/" + name)));
    }

    void keepsAForeignFileWithTheNameOfTheJournal()
    {
        QVERIFY(apply({{{path(".halab-journal"), {"mine"}}}}));
        QVERIFY(!apply(sampleChanges()));
        QVERIFY(QFile::exists(m_folder->filePath(".halab-journal")));
        QCOMPARE(listing(), "a=old b=old y=old");
    }

    void concurrentWritersTakeTurns()
    {
        const auto writeRepeatedly = [this](const char* text) {
            bool hasSucceeded = true;
            for (int i = 0; i < 100; ++i)
                hasSucceeded = apply({{{path("a"), {text}}, {path("b"), {text}}}, false}) && hasSucceeded;
            return hasSucceeded;
        };
        const pid_t child = ::fork();
        if (child == 0)
            ::_exit(writeRepeatedly("one") ? 0 : 1);
        const bool hasSucceeded = writeRepeatedly("two");
        int status = -1;
        ::waitpid(child, &status, 0);
        QVERIFY(hasSucceeded && status == 0);
        QVERIFY2(listing() == "a=one b=one y=old" || listing() == "a=two b=two y=old", qPrintable(listing()));
    }
};

HALAB_TEST(FileChangesTest, "file_changes")

#include "file_changes_test.moc"
