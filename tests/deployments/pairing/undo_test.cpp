// Pairs the inputs, edits the files as their owner would, and takes the pair back.

#include "base/edit/yaml_nodes.h"
#include "common/file_patch.h"
#include "pairing/pair_inputs.h"
#include "pairing/undo/file_undo.h"
#include "pairing/undo/undo.h"
#include "redact/messages.h"
#include "support/registry.h"

#include <QDir>
#include <QTemporaryDir>

#include <array>
#include <random>

using namespace halab;
using namespace halab::test;

namespace {

const std::string undoHeartbeatUrl = "https://beat.example.org/Zk39Qm7Lp2";

edit::FileTexts applyPairResult(const edit::FileTexts& files, const pairing::PairResult& result)
{
    auto out = withChanges(files, result.files);
    std::erase_if(out, [&](const auto& file) { return result.removedFiles.contains(file.first); });
    return out;
}

edit::FileTexts pairTexts(const edit::FileTexts& files, const pairing::PairOptions& options = {})
{
    const auto result = pairing::planPair(deploy::readDeployment(files), options);
    if (!result.problem.empty())
        qFatal("%s", result.problem.c_str());
    return applyPairResult(files, result);
}

std::string printTexts(const edit::FileTexts& files)
{
    return joined(files, "", [](const auto& file) { return "== " + file.first + "\n" + file.second; });
}

/// Edits that an owner can make in the single deployment and in the pair alike.
const Replacements ownersEdits{{"scrape_configs:\n", "scrape_configs: # ours\n"},
    {"scrape_interval: 15s", "scrape_interval: 20s"}, {"job_name: cranes", "job_name: winches"},
    {"rule_files: [", "rule_files: [more/*.yml, "}, {"retention: 30d", "retention: 45d"},
    {"retention.time=90d", "retention.time=60d"}, {"group_wait: 5s", "group_wait: 7s"},
    {"- targets: ['localhost:9090'", "- targets: ['192.0.2.1:9090', 'localhost:9090'"},
    {"[Service]\n", "[Service]\nNice=5\n"}, {"bin/alertmanager \\\n", "bin/alertmanager --log.level=warn \\\n"},
    {"services:\n", "services:\n  web:\n    image: nginx\n"}, {"\nvolumes:\n", "\nvolumes:\n  pages:\n"},
    {"receivers:\n  - ", "receivers:\n  - name: nobody\n  - "}, {"for: 2m", "for: 3m"},
    {"  namespace: harbour\nspec:\n", "  namespace: harbour\n  annotations: {team: quay}\nspec:\n"}};

} // namespace

class PairUndoTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void keepsLaterEdits_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<unsigned>("seed");
        for (const QString& name :
            QDir(sourceFolder() + "/tests/pairing/inputs").entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            for (unsigned seed = 0; seed < 6; ++seed)
                QTest::addRow("%s, seed %u", qPrintable(name), seed) << name << seed;
    }
    void keepsLaterEdits()
    {
        QFETCH(QString, name);
        QFETCH(unsigned, seed);
        std::mt19937 random(seed);
        auto expected = readPairInput(name.toStdString());
        pairing::PairOptions options;
        if (seed % 2 == 1 && QStringList{"compose", "debian", "units"}.contains(name))
            options.machines = twoMachines;
        auto files = pairTexts(expected, options);
        const auto editBoth = [&] {
            for (auto& [path, text] : expected) {
                for (const auto& [from, to] : ownersEdits)
                    if (random() % 3 == 0 && text.find(to) == std::string::npos &&
                        text.find(from) != std::string::npos && files[path].find(from) != std::string::npos)
                        for (std::string* edited : {&text, &files[path]})
                            edited->replace(edited->find(from), from.size(), to);
                for (std::string* edited : {&text, &files[path]})
                    edited->insert(0, "# reviewed\n");
            }
        };
        if (seed % 3 != 0) {
            editBoth();
            if (seed > 2)
                files = pairTexts(files, {.heartbeatUrl = undoHeartbeatUrl});
        }
        if (seed > 3)
            editBoth();
        const auto result = pairing::planUndo(deploy::readDeployment(files), {});
        QCOMPARE(result.problem, "");
        QVERIFY(!result.rollout.empty());
        QVERIFY(files.at(".halab-pair").find("Zk39") == std::string::npos);
        const auto restored = applyPairResult(files, result);
        QVERIFY2(restored == expected, printTexts(restored).c_str());
    }

    void restoresEveryByte()
    {
        const QTemporaryDir folder;
        auto files = readPairInput("compose");
        for (auto& [path, text] : files) {
            text.pop_back();
            replaceAll(text, "\n", "\r\n");
            text.insert(0, "\xEF\xBB\xBF");
        }
        writeTexts(files, folder.path());
        const auto machine = makeMachineHost();
        const Disk& disk = machine->host().disk();
        const std::string root = folder.path().toStdString();
        const auto change = [&](const auto& plan, const pairing::PairOptions& options) {
            const auto input = deploy::readDeployment(deploy::collectFiles(disk, {root}).value());
            const auto result = plan(input, options);
            QCOMPARE(result.problem, "");
            QVERIFY(app::makeFilePatch(
                {.folder = root, .base = {}, .texts = input.files}, result.files, result.removedFiles)
                        .value()
                        .apply());
        };
        const auto makePatch = [](const auto& input, const auto& options) { return pairing::planPair(input, options); };
        change(makePatch, {.machines = twoMachines, .folder = root});
        change(makePatch, {.heartbeatUrl = undoHeartbeatUrl, .folder = root});
        QVERIFY(deploy::collectFiles(disk, {root + "/compose.yaml"})->texts.contains(root + "/.halab-pair"));
        change(pairing::planUndo, {.folder = root});
        QCOMPARE(deploy::collectFiles(disk, {root})->texts.size(), files.size());
        for (const auto& [path, bytes] : files)
            QCOMPARE(disk.read(root + "/" + path).value(), bytes);
    }

    void revertsEditedFile_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("paired");
        QTest::addColumn<QString>("edited");
        QTest::addColumn<QString>("expected");
        QTest::addColumn<int>("droppedLine");
        const auto row = [](const char* name, const char* file, const std::array<const char*, 4>& texts, int line = 0) {
            QTest::newRow(name) << file << texts[0] << texts[1] << texts[2] << texts[3] << line;
        };
        row("a third target", "p.yml",
            {"t: ['localhost:1']\n", "t: ['a:1', \"b:1\"]\n", "t: ['a:1', \"b:1\", c:1]\n",
                "t: ['localhost:1', c:1]\n"});
        row("a flow list became a block", "p.yml", {"t: [a]\n", "t: [a, b]\n", "t:\n- 'a'\n- 'b'\n", "t:\n- 'a'\n"});
        row("sorted keys", "p.yml",
            {"- t: [a]\n", "- t: [a]\n  l:\n    i: x\n", "-   l: {i: x}\n    t: [a]\n", "-   t: [a]\n"});
        row("another flag after ours", "defaults",
            {"ARGS=\"\"\n", "ARGS=\"--a --b\"\n", "ARGS=\"--a --b --c\"\n", "ARGS=\"--c\"\n"});
        row("another flag between ours", "defaults",
            {"ARGS=\"--x\"\n", "ARGS=\"--x --a --b\"\n", "ARGS=\"--x --a --c --b\"\n", "ARGS=\"--x --c\"\n"});
        row("a continued line", "a.service",
            {"E=x\n", "E=x \\\n  --a \\\n  --b\n", "E=x \\\n  --a \\\n  --c \\\n  --b\n", "E=x \\\n  --c\n"});
        row("a key in an added service", "c.yml",
            {"services:\n  a:\n    image: x\n", "services:\n  a:\n    image: x\n\n  # Ours.\n  b:\n    image: x\n",
                "services:\n  a:\n    image: x\n\n  # Ours.\n  b:\n    image: x\n    user: me\n",
                "services:\n  a:\n    image: x\n"},
            6);
        row("a volume beside ours", "c.yml",
            {"a: 1\n", "a: 1\nvolumes:\n  b:\n", "a: 1\nvolumes:\n  b:\n  c:\n", "a: 1\nvolumes:\n  c:\n"});
        row("a flag in the command that we spelled out", "c.yml",
            {"a: 1\n", "a: 1\ncommand: [--config.file=x, --cluster.peer=b]\n",
                "a: 1\ncommand: [--config.file=x, --cluster.peer=b, --y]\n",
                "a: 1\ncommand: [--config.file=x, --y]\n"});
        row("an alias that we wrote out", "c.yml",
            {"a: *x\n", "a:\n  - 1\n  - 2\n", "a:\n  - 1\n  - 2\nb: 1\n", "a: *x\nb: 1\n"});
        row("a port beside those that a merge key brought", "c.yml",
            {"x: &x\n  p: [1]\na:\n  <<: *x\n", "x: &x\n  p: [1]\na:\n  <<: *x\n  p: [1, 2]\n",
                "x: &x\n  p: [1]\na:\n  <<: *x\n  p: [1, 2, 3]\n", "x: &x\n  p: [1]\na:\n  <<: *x\n  p: [1, 3]\n"});
        row("an item that we removed", "p.yml",
            {"t: [a, b, c]\n", "t: [a, c]\n", "t:\n  - a\n  - c\n  - d\n", "t:\n  - a\n  - b\n  - c\n  - d\n"});
        row("our job is gone, and another is like it", "p.yml",
            {"- {n: a, t: [x, y]}\n", "- {n: a, t: [x, y]}\n- {n: b, t: [x, y]}\n", "- {n: a, t: [x, y, z]}\n",
                "- {n: a, t: [x, y, z]}\n"});
    }
    void revertsEditedFile()
    {
        QFETCH(QString, file);
        QFETCH(QString, before);
        QFETCH(QString, paired);
        QFETCH(QString, edited);
        QFETCH(QString, expected);
        QFETCH(int, droppedLine);
        const std::string name = file.toStdString();
        const pairing::RecordedPatch patch{
            .changedFiles = {{name, pairing::recordFileUndo(name, before.toStdString(), paired.toStdString(), {})}}};
        const auto undo =
            pairing::parseUndoRecord(pairing::formatUndoRecord({patch}), "r")->at(0).changedFiles.at(name);
        const auto reverted = pairing::revertFile(name, edited.toStdString(), undo).value();
        QCOMPARE(QString::fromStdString(reverted.text), expected);
        QCOMPARE(reverted.droppedLines.empty() ? 0 : reverted.droppedLines.front(), droppedLine);
    }

    void undoesReformattedFiles()
    {
        const auto reformat = [](edit::FileTexts files) {
            for (auto& [path, text] : files)
                if (path.ends_with("ml") && path.find('/') != std::string::npos)
                    text = yaml::formatYaml(yaml::parseResolvedYaml(text));
            return files;
        };
        for (const char* name : {"compose", "debian", "units"}) {
            const auto single = readPairInput(name);
            const auto files = reformat(pairTexts(single, {.machines = twoMachines, .heartbeatUrl = undoHeartbeatUrl}));
            const auto result = pairing::planUndo(deploy::readDeployment(files), {});
            QVERIFY2(reformat(applyPairResult(files, result)) == reformat(single), printPair(result).c_str());
        }
    }

    void redirectsAndRestoresJobsOfEachStyle()
    {
        const std::string jobs =
            "scrape_configs:\n"
            "  - job_name: one\n    static_configs:\n    - targets: [localhost:7001] # first\n\n"
            "  # Second.\n  - job_name: two\n    static_configs: [{targets: [localhost:7002, b:1]}]\n"
            "  - {job_name: three, static_configs: [{targets: ['localhost:7003']}]}\n";
        auto single = readPairInput("debian", {{"scrape_configs:\n", jobs}});
        auto files = pairTexts(single, {.machines = twoMachines});
        const std::string name = "etc/prometheus/prometheus.yml";
        for (const char* port : {"7001", "7002", "7003", "9100"})
            QVERIFY2(files[name].find("10.0.0.11:" + std::string(port)) != std::string::npos, files[name].c_str());
        for (auto* texts : {&single, &files})
            replaceAll(texts->at(name), "job_name: two", "job_name: second");
        const auto restored = applyPairResult(files, pairing::planUndo(deploy::readDeployment(files), {}));
        QVERIFY2(restored == single, restored.at(name).c_str());
    }

    void namesWhatIsLeftOrDropped_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("message");
        QTest::addColumn<bool>("refuses");
        const auto row = [](const char* name, const std::array<const char*, 4>& texts, bool refuses = true) {
            QTest::newRow(name) << texts[0] << texts[1] << texts[2] << texts[3] << refuses;
        };
        row("a target",
            {"conf/prometheus.yml", "'exporter:9100'", "'alertmanager-2:9093'", "conf/prometheus.yml:17: "});
        row("a dependency",
            {"compose.yaml", "  exporter:\n", "  exporter:\n    depends_on: [prometheus-2]\n", "prometheus-2 is"});
        row("a renamed server", {"compose.yaml", "  prometheus-2:", "  spare:", "spare would be left"});
        row("a rule in our file", {"conf/high-availability.yml", "for: 5m", "for: 6m", "dropped: conf/high-"}, false);
        row("a newer format", {".halab-pair", "halab-pair 1", "halab-pair 2", ".halab-pair:1: "});
        row("a path outside", {".halab-pair", "patch\n", "patch\nadded conf/%2E%2E/../x 0\n", ".halab-pair:4: "});
        row("an absolute path", {".halab-pair", "patch\n", "patch\nchanged /x\n", ".halab-pair:4: "});
        row("no address", {".halab-pair", "patch\n", "patch\nmachines a b\n", ".halab-pair:4: "});
        row("no record", {".halab-pair", "", "", ".halab-pair is missing"});
    }
    void namesWhatIsLeftOrDropped()
    {
        QFETCH(QString, file);
        QFETCH(QString, from);
        QFETCH(QString, to);
        QFETCH(QString, message);
        QFETCH(bool, refuses);
        static const auto paired = pairTexts(readPairInput("compose"));
        auto files = paired;
        if (from.isEmpty())
            files.erase(file.toStdString());
        else
            replaceAll(files.at(file.toStdString()), from.toStdString(), to.toStdString());
        const auto result = pairing::planUndo(deploy::readDeployment(files), {});
        QVERIFY2(QString::fromStdString(printPair(result)).contains(message), printPair(result).c_str());
        QCOMPARE(result.removedFiles.empty(), refuses);
    }

    void recordsNoSecret()
    {
        const std::string before = "basic_auth: {password: Kq7Zt2Lm9X}\nt: [a]\n";
        const auto secrets = redact::findSecretsInFiles({{"p.yml", before}});
        for (const char* after : {"basic_auth: {password: Kq7Zt2Lm9X, u: b}\nt: [c]\n", "t: [a]\n"}) {
            const auto undo = pairing::recordFileUndo("p.yml", before, after, secrets);
            QVERIFY(pairing::formatUndoRecord({{.changedFiles = {{"p.yml", undo}}}}).find("Zt2") == std::string::npos);
            QCOMPARE(pairing::revertFile("p.yml", after, undo).has_value(), after[0] == 'b');
        }
    }

    void survivesDamagedRecordsAndFiles()
    {
        const auto files = pairTexts(readPairInput("compose"), {.machines = twoMachines});
        std::mt19937 random(1);
        int revertedCount = 0;
        const auto damage = [&](std::string text, std::string_view characters, int count) {
            for (; count > 0; --count)
                text[random() % text.size()] = characters[random() % characters.size()];
            return text;
        };
        for (int round = 0; round < 300; ++round)
            if (const auto record = pairing::parseUndoRecord(damage(files.at(".halab-pair"), "0189", 1), "r"))
                for (const auto& [path, undo] : record->front().changedFiles)
                    if (files.contains(path))
                        revertedCount +=
                            pairing::revertFile(path, damage(files.at(path), " \n\"'[]{},:-#\\|", round % 9), undo) ? 1
                                                                                                                    : 0;
        QVERIFY(revertedCount > 100);
    }

    void readersIgnoreOurScript()
    {
        auto files = pairTexts(readPairInput("compose"));
        const auto count = deploy::readDeployment(files).deployment.servers.size();
        files["pair.sh"] = "#!/bin/sh\n# Written by halab pair\ndocker run -d --name other prom/alertmanager\n";
        QCOMPARE(deploy::readDeployment(files).deployment.servers.size(), count);
        replaceAll(files["pair.sh"], "# Written by halab pair\n", "");
        QCOMPARE(deploy::readDeployment(files).deployment.servers.size(), count + 1);
    }
};

HALAB_TEST(PairUndoTest, "undo")
#include "undo_test.moc"
