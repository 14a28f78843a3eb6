// Tests that no decision of the command line reads a translated sentence. Each case runs `halab` and `halab_nonsense`,
// whose translated texts are nonsense. Only those texts may differ.
//
// Each input is checked. Those of the sweep are exported to one target, and drilled with a part of their failures. With
// HALAB_CASES=all, each goes to all targets, and gets all failures.

#include "support/nonsense_language.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QDirIterator>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>

namespace {

struct CommandResult {
    int exitCode = -1;
    QByteArray output;
    QMap<QString, QStringList> configuration; ///< The lines of each written file, without comments and documents.
};

QMap<QString, QStringList> readConfiguration(const QDir& folder)
{
    QMap<QString, QStringList> out;
    for (QDirIterator files(folder.path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
         files.hasNext();) {
        QFile file(files.next());
        auto& lines = out[folder.relativeFilePath(file.fileName())];
        static const QRegularExpression dependsOnTexts(R"(\.(md|svg|halab-checksums)$)");
        if (file.fileName().contains(dependsOnTexts) || !file.open(QIODevice::ReadOnly))
            continue;
        lines = QString::fromUtf8(file.readAll()).split(u'\n');
        lines.removeIf([](const QString& line) { return line.trimmed().startsWith(u'#'); });
    }
    return out;
}

CommandResult runCommand(const QString& program, const QStringList& arguments, const QString& folder)
{
    QProcess process;
    process.setWorkingDirectory(folder);
    process.start(qEnvironmentVariable("HALAB_BIN_DIR") + "/" + program, arguments);
    if (!process.waitForFinished(-1) || process.exitStatus() != QProcess::NormalExit)
        return {};
    QDir written(folder + "/files");
    CommandResult out{process.exitCode(), process.readAllStandardOutput(), readConfiguration(written)};
    written.removeRecursively();
    return out;
}

/// Returns the path of the first value that differs and is not a translated text, or an empty string.
QString findDifference(const QJsonValue& english, const QJsonValue& nonsense, const QString& path)
{
    const QJsonObject members = english.toObject();
    const QJsonArray items = english.toArray();
    if (english.type() != nonsense.type() || members.keys() != nonsense.toObject().keys() ||
        items.size() != nonsense.toArray().size())
        return path + " has another shape";
    QString out;
    for (auto member = members.begin(); member != members.end() && out.isEmpty(); ++member)
        out = findDifference(*member, nonsense[member.key()], path + "." + member.key());
    for (qsizetype i = 0; i < items.size() && out.isEmpty(); ++i)
        out = findDifference(items[i], nonsense[i], path + "." + QString::number(i));
    if (english.isObject() || english.isArray() || english == nonsense ||
        nonsense.toString().contains(halab::test::nonsenseMarker))
        return out;
    return path + " is " + nonsense.toVariant().toString() + " instead of " + english.toVariant().toString();
}

QFileInfoList listFolders(const QString& path)
{
    return QDir(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/" + path).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot);
}

} // namespace

class NonsenseTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void changesOnlyTexts_data()
    {
        QTest::addColumn<QStringList>("arguments");
        const auto row = [](const QFileInfo& input, const QString& command) {
            QTest::newRow(qPrintable(input.dir().dirName() + "/" + input.fileName() + " " + command))
                << (command.split(u' ') << input.filePath());
        };
        const bool triesAll = qEnvironmentVariable("HALAB_CASES") == "all";
        const QStringList targets{"compose", "operator", "debian --machine=192.0.2.1 --machine=192.0.2.2", "kubernetes",
            "docker", "helm", "compose-two-machines --machine=192.0.2.1 --machine=192.0.2.2"};
        const auto deployments =
            listFolders("tests/deployments/deploy/deployments") + listFolders("tests/deployments/deploy/examples");
        qsizetype number = 0;
        for (const QFileInfo& input : deployments + listFolders("labs")) {
            row(input, "check --format=json");
            const QString& ownTarget = targets[number++ % targets.size()];
            if (!triesAll && !halab::test::isRowSampled(30))
                continue;
            for (const QString& target : triesAll ? targets : QStringList{ownTarget})
                row(input, "export --to=files --target=" + target);
            if (triesAll || deployments.contains(input))
                row(input, triesAll ? "drill --format=json" : "drill --format=json --cores=1 --shard=1/16");
        }
        for (const QFileInfo& input : listFolders("tests/compare/logs"))
            row(input, "explain --format=json");
    }

    void changesOnlyTexts()
    {
        QFETCH(const QStringList, arguments);
        const QTemporaryDir folder;
        const auto english = runCommand("halab", arguments, folder.path());
        const auto nonsense = runCommand("halab_nonsense", arguments, folder.path());
        QVERIFY(english.exitCode >= 0);
        QCOMPARE(nonsense.exitCode, english.exitCode);
        QCOMPARE(nonsense.configuration.keys(), english.configuration.keys());
        for (const QString& file : english.configuration.keys())
            QCOMPARE(nonsense.configuration[file], english.configuration[file]);
        const auto parse = [](const CommandResult& result) { return QJsonDocument::fromJson(result.output).object(); };
        QCOMPARE(findDifference(parse(english), parse(nonsense), "the output"), QString());
        if (!parse(nonsense).isEmpty() && nonsense.output.contains(halab::test::nonsenseMarker))
            ++m_translatedReports;
    }

    void cleanupTestCase() const { QVERIFY(m_translatedReports > 0); }

private:
    int m_translatedReports = 0;
};

HALAB_TEST(NonsenseTest, "nonsense")
#include "nonsense_test.moc"
