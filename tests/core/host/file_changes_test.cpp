// Tests Disk::apply() on the real file system. Any failure must leave the folder unchanged.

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
            const rlimit limit{100, 100};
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
};

HALAB_TEST(FileChangesTest, "file_changes")

#include "file_changes_test.moc"
