// Tests which of a server's files a path or pattern in its configuration refers to.

#include "export/file_index.h"
#include "support/registry.h"

#include <QtTest>

class FileIndexTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void findsMatchesInOrderOfFiles_data()
    {
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* pattern, const char* expected) { QTest::newRow(pattern) << expected; };
        row("a.yml", "/etc/p/a.yml");
        row("a", "");
        row("*.yml", "/etc/p/main.yml /etc/p/b.yml /etc/p/a.yml");
        row("[ab].yml", "/etc/p/b.yml /etc/p/a.yml");
        row("*/c.yml", "/etc/p/./rules/c.yml");
        row("../q/?.yml", "/etc/q/d.yml");
        row("/etc/q/d.yml", "/etc/q/d.yml");
        row("unknown.txt", "");
    }
    static void findsMatchesInOrderOfFiles()
    {
        halab::deploy::DeployedServer server;
        for (const char* path : {"/etc/p/main.yml", "/etc/p/b.yml", "/etc/p/a.yml", "/etc/p/./rules/c.yml",
                 "/etc/q/d.yml", "/etc/p/unknown.txt"}) {
            auto& file = server.files.emplace_back();
            file.path = path;
            file.document.known = file.path.ends_with(".yml");
        }
        QStringList paths;
        const halab::exports::ServerFileIndex index(server, &server.files.front());
        for (const auto* file : index.findMatches(QTest::currentDataTag()))
            paths << QString::fromStdString(file->path);
        QTEST(paths.join(' '), "expected");
    }
};

HALAB_TEST(FileIndexTest, "file_index")
#include "file_index_test.moc"
