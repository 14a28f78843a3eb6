#include "deploy/sources/source.h"
#include "host/loopback/file_disk.h"
#include "support/registry.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>

using namespace halab;

namespace {

void createFileWithParents(const QString& name, const QByteArray& bytes)
{
    QVERIFY(QFileInfo(name).dir().mkpath("."));
    QFile file(name);
    QVERIFY(file.open(QIODevice::WriteOnly));
    QCOMPARE(file.write(bytes), bytes.size());
}

/// Returns "name=text" for each file that was read and "name?" for each unread file, with the prefix `root` removed. If
/// `files` is an error, returns only the error message.
std::vector<std::string> describeCollectedFiles(const Result<deploy::InputFiles>& files, const std::string& root)
{
    if (!files)
        return {files.error().message};
    std::vector<std::string> out;
    for (const auto& [name, text] : files->texts)
        out.push_back(name.substr(root.size()) + "=" + text);
    for (const auto& name : files->unread)
        out.push_back(name.substr(root.size()) + "?");
    return out;
}

} // namespace

/// Tests which files of a folder collectFiles() reads, and how it decodes them.
class FilesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void normalizesEncodingAndLineEndings_data()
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
    void normalizesEncodingAndLineEndings()
    {
        QFETCH(QByteArray, bytes);
        const QTemporaryDir folder;
        createFileWithParents(folder.filePath("rules.yml"), bytes);
        const auto root = folder.path().toStdString();
        QCOMPARE(describeCollectedFiles(deploy::collectFiles(loopback::FileDisk(""), {root}), root),
            std::vector<std::string>{"/rules.yml=a: ü\nb: 2\n"});
    }

    void skipsIrrelevantFiles()
    {
        const QTemporaryDir folder;
        for (const char* name : {".env", ".git/config", ".hidden", "a/deep/rules.yml", "a/hosts", "logo.png", "main.go",
                 "node_modules/x/package.json"})
            createFileWithParents(folder.filePath(name), "x");
        createFileWithParents(folder.filePath("wal/000001"), QByteArray("\0\1\2", 3));
        const auto root = folder.path().toStdString();
        const std::vector<std::string> expected{"/.env=x", "/a/deep/rules.yml=x", "/a/hosts=x", "/wal/000001?"};
        QCOMPARE(
            describeCollectedFiles(deploy::collectFiles(loopback::FileDisk(""), {root + "/./a/.."}), root), expected);
    }

    void readsHiddenFilesThatAConfigurationNames()
    {
        const QTemporaryDir folder;
        createFileWithParents(folder.filePath("compose.yaml"), "volumes: ['./a/.eye.yml:/etc/prometheus/eye.yml']");
        createFileWithParents(folder.filePath("a/.eye.yml"), "rule_files: [/conf/.rules.yml, '.more/*.yml']");
        for (const char* name : {"a/.rules.yml", "a/.more/fog.yml", "a/.more/notes", "a/.other.yml"})
            createFileWithParents(folder.filePath(name), "x");
        const auto root = folder.path().toStdString();
        const auto files = deploy::collectFiles(loopback::FileDisk(""), {root});
        QVERIFY(files);
        QCOMPARE(files->texts.size(), 4U);
        QVERIFY(files->texts.contains(root + "/a/.rules.yml") && files->texts.contains(root + "/a/.more/fog.yml"));
    }

    // Symlinks within the folder are followed, except for cycles.
    void doesNotFollowSymlinksOutOfFolder()
    {
        const QTemporaryDir folder;
        createFileWithParents(folder.filePath("outside.yml"), "secret");
        createFileWithParents(folder.filePath("in/conf/a.yml"), "a");
        QVERIFY(QFile::link("../outside.yml", folder.filePath("in/away.yml")));
        QVERIFY(QFile::link("..", folder.filePath("in/up")));
        QVERIFY(QFile::link("conf", folder.filePath("in/same")));
        QVERIFY(QFile::link(".", folder.filePath("in/conf/circle")));
        QVERIFY(QFile::link("nowhere", folder.filePath("in/broken.yml")));
        const auto root = folder.path().toStdString() + "/in";
        const std::vector<std::string> expected{
            "/conf/a.yml=a", "/same/a.yml=a", "/away.yml?", "/broken.yml?", "/conf/circle?", "/same/circle?", "/up?"};
        QCOMPARE(describeCollectedFiles(deploy::collectFiles(loopback::FileDisk(""), {root}), root), expected);
    }

    void recordsIndividuallyNamedFile()
    {
        const QTemporaryDir folder;
        createFileWithParents(folder.filePath("a.yml"), "a");
        const auto name = folder.filePath("a.yml").toStdString();
        const auto files = deploy::collectFiles(loopback::FileDisk(""), {name});
        QVERIFY(files);
        QCOMPARE(std::vector<std::string>(files->individualFiles.begin(), files->individualFiles.end()),
            std::vector<std::string>{name});
        QVERIFY(deploy::collectFiles(loopback::FileDisk(""), {folder.path().toStdString()})->individualFiles.empty());
    }

    // Like `kubectl apply -k`, addReferencedFiles() follows a path out of the overlay's folder only if the path leads
    // to another kustomization.
    void readsBasesOfKustomizeOverlay()
    {
        const QTemporaryDir folder;
        createFileWithParents(
            folder.filePath("live/kustomization.yaml"), "resources: [../stage, ../private, ../private/a.yml]");
        createFileWithParents(folder.filePath("stage/kustomization.yaml"), "components: [../base]");
        createFileWithParents(folder.filePath("base/kustomization.yaml"), "{}");
        createFileWithParents(folder.filePath("base/a.yml"), "a");
        createFileWithParents(folder.filePath("private/a.yml"), "b");
        const loopback::FileDisk disk("");
        const auto root = folder.path().toStdString();
        auto files = deploy::collectFiles(disk, {root + "/live"});
        QVERIFY(files);
        QCOMPARE(deploy::addReferencedFiles(disk, std::nullopt, *files), 3U);
        QVERIFY(files->texts.contains(root + "/base/a.yml"));
    }

    void reportsExceededLimitsAsGaps()
    {
        const QTemporaryDir folder;
        createFileWithParents(folder.filePath(QString("d/").repeated(40) + "a.yml"), "a");
        createFileWithParents(folder.filePath("all.yml"), "rule_files: [r/*.yml]");
        for (int i = 0; i < 201; ++i)
            createFileWithParents(folder.filePath(QString("r/%1.yml").arg(i)), "a");
        const loopback::FileDisk disk("");
        const auto root = folder.path().toStdString();
        QVERIFY(deploy::collectFiles(disk, {root + "/d"})->gaps.at(0).text.contains("32"));
        auto files = deploy::collectFiles(disk, {root + "/all.yml"});
        QCOMPARE(deploy::addReferencedFiles(disk, std::nullopt, *files), 200U);
        QVERIFY(files->gaps.at(0).text.contains("200"));
    }

    void reportsMissingFile()
    {
        QCOMPARE(deploy::collectFiles(loopback::FileDisk(""), {"no/such.yml"}).error().message,
            std::string("open no/such.yml: no such file or directory"));
    }
};

HALAB_TEST(FilesTest, "files")
#include "files_test.moc"
