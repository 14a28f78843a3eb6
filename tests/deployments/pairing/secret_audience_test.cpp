// Plants secrets in private deployments, and runs the commands that print or write. No output may hold a secret, and no
// copy of a file may be easier to read than its original.

#include "base/compression.h"
#include "oracle/processes.h"
#include "pairing/pair_inputs.h"
#include "support/registry.h"
#include "support/sweep.h"
#include "support/teachers_lab.h"

#include <QDirIterator>
#include <QRegularExpression>
#include <QTemporaryDir>

#include <map>
#include <random>
#include <set>

using namespace halab;
using namespace halab::test;

namespace {

/// `lines` go below the last line that has `anchor`, with its indentation. "%1" stands for the secret.
struct SecretPlace {
    const char *name, *anchor, *lines;
};

constexpr char lastWebhook[] = "- url: http://pager.example.org:8080/";

const std::vector<SecretPlace> secretPlaces{
    {"webhook's path", lastWebhook, "- url: https://chat.example.org/hooks/%1"},
    {"webhook's query", lastWebhook, "- url: https://chat.example.org/in?token=%1"},
    {"webhook's user", lastWebhook, "- url: https://me:%1@chat.example.org/"},
    {"webhook's password", lastWebhook, "- {url: 'http://b.example.org/', http_config: {basic_auth: {password: %1}}}"},
    {"comment after a receiver", lastWebhook, "# old password: %1"},
    {"PagerDuty key", "- name: pager", "  pagerduty_configs:\n    - routing_key: %1"},
    {"scrape password", "- targets: ['exporter:9100']", "\b\bbasic_auth:\n\b\b  username: me\n\b\b  password: %1"},
    {"scrape parameter", "- job_name: prometheus", "  params: {apikey: [%1]}"},
    {"scrape token", "- job_name: prometheus", "  bearer_token: %1"},
    {"scrape proxy", "- job_name: cranes", "  proxy_url: http://me:%1@proxy.example.org:3128"},
    {"metrics_path", "scrape_configs:",
        "  - job_name: meter\n    metrics_path: /%1/metrics\n    static_configs: [{targets: ['m.example.org:80']}]"},
    {"external label", "evaluation_interval: 15s", "external_labels: {api_token: %1}"},
    {"comment before a changed line", "rule_files: [rules.yml]", "# token: %1"},
    {"annotation", "- {alert: ServerDown",
        "- {alert: Ebb, expr: tide < 0, annotations: {graph: 'https://g.example.org/d?api_key=%1'}}"},
    {"variable of a copied service", R"(ports: ["127.0.0.1:9090:9090"])", "environment: {API_TOKEN: %1}"},
    {"variable of another service", "command: sh -c 'echo cranes", "environment:\n  - DB_PASSWORD=%1"},
    {"default of a variable", "image: prom/alertmanager:v0.33.1\n    ports", "environment: ['PASSWORD=${A:-%1}']"},
    {"variable of a copied pod", "- {name: data, mountPath: /alertmanager}",
        "\b\benv:\n\b\b  - name: API_TOKEN\n\b\b    value: %1"},
    {"Secret at the end of a manifest", "resources: {requests: {storage: 5Gi}}",
        "\b\b---\n\b\bapiVersion: v1\n\b\bkind: Secret\n\b\bmetadata: {name: db}\n\b\bdata:\ndsn: %1"},
    {"password in a chart's values", "retention: 30d", "\b\b\b\bgrafana:\n\b\badminPassword: %1"},
};

/// Marks each original, so that its copies can be found.
constexpr char originalMark[] = "# only for the harbour master\n";

/// Returns false if no file has the anchor. Each backspace at the start of a line takes a space from its indentation.
bool plantSecret(edit::FileTexts& files, const SecretPlace& place, const QString& secret)
{
    for (auto& file : files) {
        std::string& text = file.second;
        const auto anchor = text.rfind(place.anchor);
        if (anchor == std::string::npos)
            continue;
        const auto lineStart = text.rfind('\n', anchor) + 1;
        const auto indent = text.find_first_not_of(' ', lineStart) - lineStart;
        std::string added;
        for (const std::string& line : splitAt(QString(place.lines).arg(secret).toStdString(), '\n')) {
            const auto outdent = line.find_first_not_of('\b');
            added += std::string(indent - outdent, ' ') + line.substr(outdent) + "\n";
        }
        text.insert(text.find('\n', anchor) + 1, added);
        return true;
    }
    return false;
}

/// Returns the content of a file, followed by the compressed data in it.
QByteArray readUnpacked(const QString& path)
{
    static const QRegularExpression base64("[A-Za-z0-9+/]{200,}=*");
    constexpr std::size_t bytesMax = 1U << 28U;
    QFile file(path);
    QByteArray bytes = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    QByteArrayList parts{bytes};
    for (auto matches = base64.globalMatch(QString::fromLatin1(bytes)); matches.hasNext();)
        parts << QByteArray::fromBase64(matches.next().captured().toLatin1());
    for (const QByteArray& part : std::as_const(parts))
        bytes += QByteArray::fromStdString(gunzip(part.toStdString(), bytesMax).value_or(""));
    return bytes;
}

} // namespace

class SecretAudienceTest : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    std::map<QString, QString> m_secrets; ///< By the name of their place.
    std::set<QString> m_leaks;

    QString makeSecret(const QString& place, std::mt19937& random)
    {
        return m_secrets[place] = "q7" + QString::number(random(), 36) + "Z" + QString::number(random(), 36) + "k2Xw9";
    }

    void searchForSecrets(const QByteArray& bytes, const QString& where)
    {
        for (const auto& [place, secret] : m_secrets)
            if (bytes.contains(secret.toUtf8()))
                m_leaks.insert(place + " in " + where);
    }

    bool canOthersRead(const QString& name) const
    {
        bool canRead = QFileInfo(m_folder->filePath(name)).permission(QFile::ReadOther);
        for (QString folder = QFileInfo(name).path(); folder != u"."; folder = QFileInfo(folder).path())
            canRead = canRead && QFileInfo(m_folder->filePath(folder)).permission(QFile::ExeOther);
        return canRead;
    }

    /// What is meant to be passed on goes to out/. Any other file may hold a secret if it is private.
    void examineFiles()
    {
        for (QDirIterator files(m_folder->path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
             files.hasNext();) {
            const QString name = QDir(m_folder->path()).relativeFilePath(files.next());
            const QByteArray bytes = readUnpacked(files.filePath());
            if (name.startsWith(u"out/") || canOthersRead(name))
                searchForSecrets(bytes, name);
            if (canOthersRead(name) && bytes.contains(originalMark) && !name.startsWith(u"out/pack/"))
                m_leaks.insert("a readable copy in " + name);
            if (name.startsWith(u"in/") && !name.contains(u"/.halab-") &&
                bytes.contains(m_secrets.at("--heartbeat").toUtf8()))
                m_leaks.insert("--heartbeat in " + name);
        }
    }

    Ran runShell(const QString& command) const
    {
        constexpr int simulationHangLimit = 5 * hangLimit;
        const QString setup = R"(cd "$0" && umask 22 && export HOME=$0/home XDG_DATA_HOME=$0/home/data )"
                              R"(XDG_CONFIG_HOME=$0/home/config TMPDIR=$0/tmp && halab=$1 && )";
        return run("sh", {"-c", setup + command, m_folder->path(), ourProgram()}, simulationHangLimit);
    }

    /// Returns the output of a command that must not fail for wrong use.
    Ran runHalab(const QString& arguments, int worstCode = 0)
    {
        Ran ran = runShell("\"$halab\" " + arguments);
        if (ran.code < 0 || ran.code > worstCode)
            m_leaks.insert("halab " + arguments + " failed: " + ran.out + ran.err);
        searchForSecrets(ran.out + ran.err, "the output of " + arguments.section(" --heartbeat", 0, 0));
        examineFiles();
        return ran;
    }

    /// Checks that the patch which `arguments` print, or save in a private file, applies.
    void runPatchCommand(const QString& arguments)
    {
        static const QRegularExpression savedPatch(R"(private file (\S+\.patch))");
        const Ran ran = runHalab(arguments);
        const QString printed = m_folder->filePath("printed"), saved = savedPatch.match(ran.err).captured(1);
        writeFile(printed, ran.out);
        const auto applies = [&](const QString& patch) {
            return runShell("git -C in apply --check " + patch).code == 0;
        };
        if (saved.isEmpty() ? !applies(printed) : applies(printed) || !applies(saved))
            m_leaks.insert("a wrong patch from " + arguments + ": " + ran.out);
        QFile::remove(printed);
    }

private Q_SLOTS:
    void keepsEachSecretsAudience_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<unsigned>("seed");
        const QStringList inputs{"compose", "debian", "units", "deployments", "operator", "chart"};
        const int count = std::max(qEnvironmentVariableIntValue("HALAB_SEEDS"), int(inputs.size()));
        for (int seed = 0; seed < count; ++seed)
            if (isWholeSweep() || seed == 0)
                QTest::addRow("%s, seed %d", qPrintable(inputs[seed % inputs.size()]), seed)
                    << inputs[seed % inputs.size()] << unsigned(seed);
    }
    void keepsEachSecretsAudience()
    {
        QFETCH(const QString, input);
        QFETCH(const unsigned, seed);
        std::mt19937 random(seed);
        m_folder = std::make_unique<QTemporaryDir>();
        m_secrets.clear();
        m_leaks.clear();
        auto files = readPairInput(input.toStdString());
        auto places = secretPlaces;
        std::ranges::shuffle(places, random);
        for (const SecretPlace& place : places)
            if (random() % 4 != 0 && !plantSecret(files, place, makeSecret(place.name, random)))
                m_secrets.erase(place.name);
        QVERIFY(!m_secrets.empty());
        const QString heartbeat = " --heartbeat=https://beat.example.org/" + makeSecret("--heartbeat", random);
        for (auto& file : files)
            file.second.insert(0, originalMark);
        writeTexts(files, m_folder->filePath("in"));
        QVERIFY(writeTeachersLab(m_folder->filePath("lab"), teachersLabYaml(),
            "global: {smtp_auth_password: " + makeSecret("password of a lab", random).toUtf8() + "}\n"));
        writeTexts(
            {{"page/index.html", "<head></head><script>fetchPacked('halab.0a.wasm.gz'); var packing = 1;</script>"},
                {"page/halab.0a.wasm.gz", "x"}, {"page/icon.png", "x"}, {"page/service-worker.js", "x"},
                {"script",
                    "wait 40s\nnodes\nwhy\nsave copy\nexport compose out/of-run --no-trial --accept-lost-alerts\n"}},
            m_folder->path());
        QCOMPARE(runShell("mkdir home tmp out && find in lab -type f -exec chmod 600 {} +").code, 0);

        for (const char* arguments : {"check in", "check --format=sarif in"})
            runHalab(arguments, 1);
        runHalab("drill in --shard=1/8 --save=out/findings", 2);
        for (const char* arguments :
            {"draw in --output=out/in.svg", "export in --no-trial --accept-lost-alerts --output=out/export",
                "run in --runtime=simulated --script=script --record=out/run.halab", "replay out/run.halab",
                "lint copy", "pack lab --folder=page --output=out/pack"})
            runHalab(arguments);
        const QString machines = input == u"debian" ? " --machine=10.0.0.11 --machine=10.0.0.12" : "";
        runPatchCommand("pair in" + machines + heartbeat);
        runHalab("pair in --apply" + machines + heartbeat);
        runPatchCommand("pair in --undo");
        runHalab("pair in --undo --apply");
        QVERIFY2(m_leaks.empty(), qPrintable("\n" + QStringList(m_leaks.begin(), m_leaks.end()).join('\n')));
    }
};

HALAB_TEST(SecretAudienceTest, "secret_audience")
#include "secret_audience_test.moc"
