// Tests that the command line reads files the same way, however they were saved.

#include "base/zip.h"
#include "export/export_support.h"
#include "oracle/processes.h"
#include "support/registry.h"

#include <QStringEncoder>
#include <QTemporaryDir>

using namespace halab::test;

class SavedFilesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void checksZipLikeItsFolder()
    {
        const std::vector<halab::ZipEntry> entries{
            {.name = "in/conf/alertmanager.yml", .bytes = "route: {receiver: pager}\nreceivers: [{name: pager}]\n"},
            {.name = "in/hosts/lab.yaml", .bytes = "hosts: [bench]\n"},
            {.name = "in/.halab.yaml", .bytes = "accept: [{rule: nobody-is-told, path: conf, reason: a test}]\n"}};
        const QTemporaryDir folder;
        for (const auto& entry : entries)
            writeTexts({{entry.name, entry.bytes}}, folder.path());
        writeTexts({{"in.zip", halab::makeZipArchive(entries)}}, folder.path());
        auto zipped = run(ourProgram(), {"check", folder.filePath("in.zip")});
        QVERIFY2(zipped.out.contains("Accepted in"), (zipped.out + zipped.err).constData());
        QCOMPARE(zipped.out.replace("in.zip", "in"), run(ourProgram(), {"check", folder.filePath("in")}).out);
    }

    void readsAnyEncodingAndLineEnding_data()
    {
        QTest::addColumn<int>("encoding");
        QTest::addColumn<QString>("lineEnding");
        for (const auto encoding : {QStringEncoder::Utf8, QStringEncoder::Utf16LE, QStringEncoder::Utf16BE})
            for (const char* ending : {"\n", "\r\n", "\r"})
                QTest::addRow(
                    "%s %s", QStringEncoder::nameForEncoding(encoding), QByteArray(ending).toHex().constData())
                    << int(encoding) << ending;
    }
    void readsAnyEncodingAndLineEnding()
    {
        QFETCH(const int, encoding);
        QFETCH(const QString, lineEnding);
        const auto saved = [&](QString text) {
            QStringEncoder encode(QStringEncoder::Encoding(encoding), QStringEncoder::Flag::WriteBom);
            const QByteArray bytes = encode(text.replace("\n", lineEnding));
            return bytes.toStdString();
        };
        const QTemporaryDir folder;
        // The first line spans several reads, and in UTF-16 its characters consist of the bytes CR and LF.
        writeTexts(
            {{"script",
                 saved("# first" + QString(700, u'\u0a0d') + "\nwait 1s # why\nfire A room=\"ä # 1\"\njump #high\n")},
                {"in/alertmanager.yml", saved("route: {receiver: pager}\nreceivers: [{name: pager}]\n")},
                {"in/.halab.yml", saved("# ours\naccept:\n- rule: nobody-is-told\n  reason: a test\n")}},
            folder.path());
        const auto played =
            run(ourProgram(), {"run", "silence-sync", "--runtime=simulated", "--script", folder.filePath("script")});
        for (const char* line : {"> wait 1s\n", "> fire A room=\"ä # 1\"\n", "> jump #high\n", "script:4: "})
            QVERIFY2((played.out + played.err).contains(line), played.err.constData());
        const auto piped = run("sh",
            {"-c", R"(exec "$0" run silence-sync --runtime=simulated <"$1")", ourProgram(), folder.filePath("script")});
        for (const char* line : {"> wait 1s\n", "> fire A room=\"ä # 1\"\n", "> jump #high\n"})
            QVERIFY2(piped.out.contains(line), piped.out.constData());
        QCOMPARE(piped.out.count("There is no command"), 1);
        const auto checked = run(ourProgram(), {"check", folder.filePath("in")});
        QVERIFY2(checked.out.contains("Accepted in .halab.yml"), (checked.out + checked.err).constData());
    }

    void namesLimitOfOversizedFile()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath("large.zip"));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.resize(65 << 20));
        const auto result = run(ourProgram(), {"check", file.fileName()});
        QVERIFY2(result.code == 2 && result.err.contains("64 MiB"), result.err.constData());
    }
};

HALAB_TEST(SavedFilesTest, "saved_files")
#include "saved_files_test.moc"
