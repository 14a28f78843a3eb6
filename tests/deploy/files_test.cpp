#include "deploy/sources/source.h"
#include "host/loopback/file_disk.h"
#include "support/registry.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>

using namespace halab;

namespace {

void put(const QString& name, const QByteArray& bytes)
{
    QVERIFY(QFileInfo(name).dir().mkpath("."));
    QFile file(name);
    QVERIFY(file.open(QIODevice::WriteOnly));
    QCOMPARE(file.write(bytes), bytes.size());
}

/// Returns "name=text" for each file that was read and "name?" for each unread one, with the prefix `root` removed.
/// Returns the message of an error instead.
std::vector<std::string> listed(const Result<deploy::Files>& files, const std::string& top)
{
    if (!files)
        return {files.error().message};
    std::vector<std::string> out;
    for (const auto& [name, text] : files->texts)
        out.push_back(name.substr(top.size()) + "=" + text);
    for (const auto& name : files->unread)
        out.push_back(name.substr(top.size()) + "?");
    return out;
}

} // namespace

/// Tests which files of a folder collectFiles() reads, and how it decodes them.
class FilesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void textsAreReadAsPeopleSaveThem_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::newRow("plain") << QByteArray("a: ü\nb: 2\n");
        QTest::newRow("Windows' line ends") << QByteArray("a: ü\r\nb: 2\r\n");
        QTest::newRow("byte-order mark") << QByteArray("\xef\xbb\xbf"
                                                       "a: ü\nb: 2\n");
        QTest::newRow("UTF-16, little end first") << QByteArray("\xff\xfe"
                                                                "a\0:\0 \0\xfc\0\r\0\n\0b\0:\0 \0002\0\n\0",
            24);
        QTest::newRow("UTF-16, big end first") << QByteArray("\xfe\xff"
                                                             "\0a\0:\0 \0\xfc\0\n\0b\0:\0 \0002\0\n",
            22);
    }
    void textsAreReadAsPeopleSaveThem()
    {
        QFETCH(QByteArray, bytes);
        const QTemporaryDir folder;
        put(folder.filePath("rules.yml"), bytes);
        const auto top = folder.path().toStdString();
        QCOMPARE(listed(deploy::collectFiles(loopback::FileDisk(""), {top}), top),
            std::vector<std::string>{"/rules.yml=a: ü\nb: 2\n"});
    }

    void whatSaysNothingIsLeftOut()
    {
        const QTemporaryDir folder;
        for (const char* name : {".env", ".git/config", ".hidden", "a/deep/rules.yml", "a/hosts", "logo.png", "main.go",
                 "node_modules/x/package.json"})
            put(folder.filePath(name), "x");
        put(folder.filePath("wal/000001"), QByteArray("\0\1\2", 3));
        const auto top = folder.path().toStdString();
        const std::vector<std::string> expected{"/.env=x", "/a/deep/rules.yml=x", "/a/hosts=x", "/wal/000001?"};
        QCOMPARE(listed(deploy::collectFiles(loopback::FileDisk(""), {top + "/./a/.."}), top), expected);
    }

    // Symlinks within the folder are followed, except for cycles.
    void linksDoNotLeadAway()
    {
        const QTemporaryDir folder;
        put(folder.filePath("outside.yml"), "secret");
        put(folder.filePath("in/conf/a.yml"), "a");
        QVERIFY(QFile::link("../outside.yml", folder.filePath("in/away.yml")));
        QVERIFY(QFile::link("..", folder.filePath("in/up")));
        QVERIFY(QFile::link("conf", folder.filePath("in/same")));
        QVERIFY(QFile::link(".", folder.filePath("in/conf/circle")));
        QVERIFY(QFile::link("nowhere", folder.filePath("in/broken.yml")));
        const auto top = folder.path().toStdString() + "/in";
        const std::vector<std::string> expected{
            "/conf/a.yml=a", "/same/a.yml=a", "/away.yml?", "/broken.yml?", "/conf/circle?", "/same/circle?", "/up?"};
        QCOMPARE(listed(deploy::collectFiles(loopback::FileDisk(""), {top}), top), expected);
    }

    void aFileByItselfIsRemembered()
    {
        const QTemporaryDir folder;
        put(folder.filePath("a.yml"), "a");
        const auto name = folder.filePath("a.yml").toStdString();
        const auto files = deploy::collectFiles(loopback::FileDisk(""), {name});
        QVERIFY(files);
        QCOMPARE(std::vector<std::string>(files->alone.begin(), files->alone.end()), std::vector<std::string>{name});
        QVERIFY(deploy::collectFiles(loopback::FileDisk(""), {folder.path().toStdString()})->alone.empty());
    }

    // Like `kubectl apply -k`, it leaves the folder only for another kustomization.
    void anOverlayBringsItsBases()
    {
        const QTemporaryDir folder;
        put(folder.filePath("live/kustomization.yaml"), "resources: [../stage, ../private, ../private/a.yml]");
        put(folder.filePath("stage/kustomization.yaml"), "components: [../base]");
        put(folder.filePath("base/kustomization.yaml"), "{}");
        put(folder.filePath("base/a.yml"), "a");
        put(folder.filePath("private/a.yml"), "b");
        const loopback::FileDisk disk("");
        const auto top = folder.path().toStdString();
        auto files = deploy::collectFiles(disk, {top + "/live"});
        QVERIFY(files);
        QCOMPARE(deploy::addNamedFiles(disk, std::nullopt, *files), 3U);
        QVERIFY(files->texts.contains(top + "/base/a.yml"));
    }

    void boundsAreNamed()
    {
        const QTemporaryDir folder;
        put(folder.filePath(QString("d/").repeated(40) + "a.yml"), "a");
        put(folder.filePath("all.yml"), "rule_files: [r/*.yml]");
        for (int i = 0; i < 201; ++i)
            put(folder.filePath(QString("r/%1.yml").arg(i)), "a");
        const loopback::FileDisk disk("");
        const auto top = folder.path().toStdString();
        QVERIFY(deploy::collectFiles(disk, {top + "/d"})->gaps.at(0).text.find("32") != std::string::npos);
        auto files = deploy::collectFiles(disk, {top + "/all.yml"});
        QCOMPARE(deploy::addNamedFiles(disk, std::nullopt, *files), 200U);
        QVERIFY(files->gaps.at(0).text.find("200") != std::string::npos);
    }

    void aMissingFileIsNamed()
    {
        QCOMPARE(deploy::collectFiles(loopback::FileDisk(""), {"no/such.yml"}).error().message,
            std::string("open no/such.yml: no such file or directory"));
    }
};

HALAB_TEST(FilesTest, "files")
#include "files_test.moc"
