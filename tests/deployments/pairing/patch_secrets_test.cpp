// Tests that patches avoid secrets and still apply, and that `halab pair` keeps a heartbeat's URL out of the files.

#include "base/edit/line_diff.h"
#include "base/text_file.h"
#include "common/output/file_patch.h"
#include "oracle/processes.h"
#include "pairing/pair_inputs.h"
#include "pairing/undo/undo.h"
#include "support/registry.h"

#include <QRegularExpression>
#include <QTemporaryDir>

#include <random>

using namespace halab;
using namespace halab::test;

namespace {

const std::string secretHeartbeatUrl = "https://beat.example.org/Zk39Qm7Lp2";

QByteArray runInTemporaryFolder(const QTemporaryDir& folder, const std::string& command)
{
    const Ran ran = run("sh", {"-c", "cd \"$0\" && " + QString::fromStdString(command), folder.path()});
    return ran.out + ran.err;
}

} // namespace

class PatchSecretsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void shortenedContextApplies()
    {
        std::mt19937 random(1);
        edit::FileTexts before, after;
        std::string diff;
        const auto isAvoided = [](std::string_view line) { return line.starts_with("secret"); };
        for (int number = 0; number < 400; ++number) {
            const std::string name = std::to_string(number);
            std::string &old = before[name], &changed = after[name];
            bool needsSecret = false, followsChange = false;
            for (auto count = 1 + random() % 12; count > 0; --count) {
                const std::string line = (random() % 3 == 0 ? "secret " : "line ") + std::to_string(count) + "\n";
                const bool isRemoved = random() % 8 == 0, isFollowed = random() % 5 == 0;
                needsSecret = needsSecret || (isAvoided(line) && (isRemoved || followsChange));
                followsChange = isRemoved || isFollowed;
                old += line;
                changed += (isRemoved ? "" : line) + (isFollowed ? "new\n" : "");
            }
            const std::string part = edit::formatUnifiedDiff(name, old, changed, isAvoided);
            const bool hasOneLine = edit::splitKeepingBreaks(old).size() == 1;
            QVERIFY2(hasOneLine || (part.contains("secret")) == needsSecret, part.c_str());
            diff += part;
        }
        const QTemporaryDir folder;
        writeTexts(withChanges(before, {{"patch", diff}}), folder.path());
        QCOMPARE(runInTemporaryFolder(folder, "git apply patch"), "");
        const auto machine = makeMachineHost();
        for (const auto& [name, text] : after)
            QCOMPARE(machine->host().disk().read(folder.path().toStdString() + "/" + name).value_or(""), text);
    }

    static void masksOnlyWhatItCannotAvoid_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<bool>("holdsSecret");
        const auto row = [](const char* name, const QString& text, bool holdsSecret) {
            static const QRegularExpression added("<([^>]*)>");
            QTest::newRow(name) << QString(text).remove(added) << QString(text).replace(added, "\\1") << holdsSecret;
        };
        row("above the end", "a: 1\npassword: hush\n<b: 2\n>", false);
        row("CRLF and a byte order mark", QChar(0xFEFF) + QString("password: hush\r\na: 1\r\n<b: 2\r\n>"), false);
        row("two lines below", "a: 1\n<b: 2\n>c: 3\npassword: hush\n", false);
        row("a block", "a: 1\ntoken: |\n  hush\n  hush too\n<b: 2\n>", false);
        row("only looks generated", "a: 1\nid: hush7Zk2mXw9Lp4q7Zk2mXw9\n<b: 2\n>", false);
        row("names of secrets", "a: 1\n<secrets: [duty]\nenv: ['PASSWORD=${A:-}']\n>", false);
        row("directly below", "a: 1\n<b: 2\n>password: hush\n", true);
        row("in a changed line", "a: {password: hush<, b: 2>}\n", true);
        row("without a final line break", "a: 1\npassword: hush<\nb: 2\n>", true);
        row("the default of a variable", "a: 1\n<env: ['PASSWORD=${A:-hush}']\n>", true);
        row("in a Secret", "kind: Secret\ndata:\n<  a: b\n>  dsn: hush\n", true);
    }
    static void masksOnlyWhatItCannotAvoid()
    {
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        const QTemporaryDir folder;
        const std::string root = folder.path().toStdString();
        writeFile(folder.filePath("a.yml"), before.toUtf8());
        const auto patch = app::makeFilePatch(
            {.folder = root, .base = root, .texts = {{"a.yml", decodeTextFile(before.toStdString())}}},
            {{"a.yml", decodeTextFile(after.toStdString())}});
        QVERIFY(patch);
        QCOMPARE(findUnmetExpectation(patch->toMaskedDiff(), {"!hush", "\n+"}), "");
        QTEST(patch->toMaskedDiff() != patch->toUnifiedDiff(), "holdsSecret");
    }

    static void keepsHeartbeatUrlOutOfTheFiles_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<bool>("hasTwoMachines");
        QTest::addColumn<QStringList>("expected");
        const auto row = [](const char* input, bool hasTwoMachines, const QStringList& expected) {
            QTest::addRow("%s%s", input, hasTwoMachines ? ", two machines" : "") << input << hasTwoMachines << expected;
        };
        const QString mount = "./.halab-secrets/heartbeat-url:/run/secrets/heartbeat-url:ro";
        const QString create =
            "kubectl -n harbour create secret generic halab-heartbeat-url --from-file=.halab-secrets";
        const QString inPod = "url_file: '/etc/alertmanager/secrets/halab-heartbeat-url/heartbeat-url'";
        row("compose", false, {mount, "url_file: '/run/secrets/heartbeat-url'", "!--version"});
        row("compose", true, {mount});
        row("debian", true, {"--version", "install -Dm600 -o prometheus .halab-secrets/heartbeat-url /usr/local/etc/"});
        row("units", false, {"-o monitor", "url_file: '/usr/local/etc/alertmanager/heartbeat-url'"});
        for (const char* input : {"deployments", "statefulsets"})
            row(input, false, {create, inPod, "secret: {secretName: halab-heartbeat-url}"});
        for (const char* input : {"operator", "chart"})
            row(input, false, {"create secret generic", inPod, "- halab-heartbeat-url\n"});
    }
    static void keepsHeartbeatUrlOutOfTheFiles()
    {
        QFETCH(const QString, input);
        QFETCH(const bool, hasTwoMachines);
        QFETCH(const QStringList, expected);
        const auto files = readPairInput(input.toStdString());
        const pairing::PairOptions options{
            .machines = hasTwoMachines ? twoMachines : std::vector<std::string>(), .heartbeatUrl = secretHeartbeatUrl};
        const auto result = pairing::planPair(deploy::readDeployment(files), options);
        QCOMPARE(result.problem, "");
        std::vector<std::string> parts{"!Zk39"};
        for (const QString& part : expected)
            parts.push_back(part.toStdString());
        QCOMPARE(findUnmetExpectation(printPair(result), parts), "");
        QVERIFY(result.secretFiles == edit::FileTexts({{".halab-secrets/heartbeat-url", secretHeartbeatUrl}}));

        const auto paired = deploy::readDeployment(withChanges(files, result.files));
        const auto again = pairing::planPair(paired, options);
        QVERIFY2(again.problem.empty() && again.files.empty() && again.secretFiles.empty(), printPair(again).c_str());
        const auto undo = pairing::planUndo(paired, {});
        for (const auto& [name, text] : files)
            QCOMPARE(withChanges(paired.files, undo.files).at(name), text);
    }

    static void refusesSecretUrlThatNoFileCanHold()
    {
        for (const auto& [files, expected] : {std::pair(readPairInput("compose", {{"v0.33.1", "v0.25.0"}}), "0.26"),
                 std::pair(readPairInput("units", {{"User=monitor", "DynamicUser=yes"}}), "dynamic user")}) {
            const auto result = pairing::planPair(
                deploy::readDeployment(files), {.machines = twoMachines, .heartbeatUrl = secretHeartbeatUrl});
            QCOMPARE(findUnmetExpectation(printPair(result), {expected, "Leave out --heartbeat", "!Zk39"}), "");
        }
    }

    static void storesHeartbeatUrlPrivately_data()
    {
        QTest::addColumn<bool>("isApplied");
        QTest::newRow("by --apply") << true;
        QTest::newRow("by the rollout") << false;
    }
    static void storesHeartbeatUrlPrivately()
    {
        QFETCH(const bool, isApplied);
        const QTemporaryDir folder;
        const std::string root = folder.path().toStdString();
        const auto files = readPairInput("compose");
        writeTexts(files, folder.path());
        const auto result = pairing::planPair(deploy::readDeployment(files), {.heartbeatUrl = secretHeartbeatUrl});
        if (isApplied)
            QVERIFY(app::makePairPatch({.folder = root, .base = root, .texts = files}, result.files, result)->apply());
        const std::string typed = isApplied ? "other" : secretHeartbeatUrl;
        QCOMPARE(runInTemporaryFolder(folder,
                     "echo " + typed + " | { " + formatCommands(result.rollout.front()).front() +
                         "; } && git init -q && git add -A && ! git grep Zk39 && cd .halab-secrets && "
                         "stat -c %a . heartbeat-url && cat heartbeat-url")
                     .toStdString(),
            "700\n644\n" + secretHeartbeatUrl);
    }
};

HALAB_TEST(PatchSecretsTest, "patch_secrets")
#include "patch_secrets_test.moc"
