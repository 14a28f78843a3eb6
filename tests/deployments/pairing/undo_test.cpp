// Pairs the inputs, edits the files as their owner would, and takes the pair back.

#include "common/output/file_patch.h"
#include "pairing/pair_inputs.h"
#include "pairing/undo/file_undo.h"
#include "pairing/undo/undo.h"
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

/// Edits that an owner can make in the single deployment and in the pair alike, outside the lines that the pair
/// changes.
const Replacements ownersEdits{{"scrape_configs:\n", "scrape_configs: # ours\n"},
    {"scrape_interval: 15s", "scrape_interval: 20s"}, {"job_name: cranes", "job_name: winches"},
    {"retention: 30d", "retention: 45d"}, {"group_wait: 5s", "group_wait: 7s"}, {"[Service]\n", "[Service]\nNice=5\n"},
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
            QDir(sourceFolder() + "/tests/deployments/pairing/inputs").entryList(QDir::Dirs | QDir::NoDotAndDotDot))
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
                    if (random() % 3 == 0 && !text.contains(to) && text.contains(from) && files[path].contains(from))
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
        QCOMPARE(joined(result.warnings).contains("heartbeat stops"),
            std::ranges::any_of(files, [](const auto& file) { return file.second.contains("heartbeat-url"); }));
        QVERIFY(!files.at(".halab-pair").contains("Zk39"));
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

    void revertsOnlyUneditedLines_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("paired");
        QTest::addColumn<QString>("edited");
        QTest::addColumn<QString>("expected");
        QTest::addColumn<int>("missedLine");
        const auto reverts = [](const char* name, const std::array<const char*, 4>& texts) {
            QTest::newRow(name) << texts[0] << texts[1] << texts[2] << texts[3] << 0;
        };
        const auto keeps = [](const char* name, const std::array<const char*, 3>& texts, int line) {
            QTest::newRow(name) << texts[0] << texts[1] << texts[2] << texts[2] << line;
        };
        reverts("lines above", {"t: [a]\n", "t: [a, b]\n", "x: 1\ny: 2\nt: [a, b]\n", "x: 1\ny: 2\nt: [a]\n"});
        reverts("a job after ours", {"- a\n", "- a\n- b\n", "- a\n- b\n- c\n", "- a\n- c\n"});
        reverts("a line that we removed", {"- a\n- b\n- c\n", "- a\n- c\n", "- a\n- c\n- d\n", "- a\n- b\n- c\n- d\n"});
        reverts("an alias that we wrote out",
            {"a: *x\n", "a:\n  - 1\n  - 2\n", "a:\n  - 1\n  - 2\nb: 1\n", "a: *x\nb: 1\n"});
        keeps("a third target", {"x: 1\nt: [a]\n", "x: 1\nt: [a, b]\n", "x: 1\nt: [a, b, c]\n"}, 2);
        keeps("a flag between ours", {"E=x\n", "E=x \\\n  --a \\\n  --b\n", "E=x \\\n  --a \\\n  --c \\\n  --b\n"}, 1);
        keeps("a key at the end of our service",
            {"a:\n  i: x\n", "a:\n  i: x\nb:\n  i: y\n", "a:\n  i: x\nb:\n  i: y\n  u: me\n"}, 3);
        keeps("an item below our key", {"a: 1\n", "a: 1\nv:\n- b\n", "a: 1\nv:\n- b\n- c\n"}, 2);
        keeps("the owner's route shares lines with ours",
            {"r:\n", "r:\n- n: beat\n  every: 1m\n  again: 5m\n", "r:\n- n: team\n  every: 1m\n  again: 5m\n"}, 2);
        keeps("our line is gone, and an equal one is elsewhere",
            {"a:\nb:\n", "a:\n  w: 1\nb:\n", "c:\n  w: 1\nd:\n  e: 1\n"}, 2);
    }
    void revertsOnlyUneditedLines()
    {
        QFETCH(QString, before);
        QFETCH(QString, paired);
        QFETCH(QString, edited);
        const pairing::RecordedPatch patch{
            .changedFiles = {{"p.yml", pairing::recordFileUndo("p.yml", before.toStdString(), paired.toStdString())}}};
        const auto undo =
            pairing::parseUndoRecord(pairing::formatUndoRecord({patch}), "r")->at(0).changedFiles.at("p.yml");
        const auto reverted = pairing::revertFile("p.yml", edited.toStdString(), undo).value();
        QTEST(QString::fromStdString(reverted.text), "expected");
        QTEST(reverted.missedLines.empty() ? 0 : reverted.missedLines.front(), "missedLine");
    }

    /// Release 1.6 wrote the files in pairing/release_1_6, with `halab pair --apply` on a copy of the input "compose".
    void undoesPairOfRelease16()
    {
        const auto single = readPairInput("compose");
        const auto machine = makeMachineHost();
        const auto folder = sourceFolder().toStdString() + "/tests/deployments/pairing/release_1_6/";
        auto files = single;
        for (const char* name : {".halab-pair", "compose.yaml", "conf/prometheus.yml"})
            files[name] = machine->host().disk().read(folder + name).value();
        QVERIFY(files.at(".halab-pair").starts_with("halab-pair 1\n"));
        const auto restored = applyPairResult(files, pairing::planUndo(deploy::readDeployment(files), {}));
        QVERIFY2(restored == single, printTexts(restored).c_str());
        files.at("compose.yaml").insert(0, "# edited\n");
        const auto refusal = pairing::planUndo(deploy::readDeployment(files), {}).problem;
        QVERIFY2(refusal.ends_with("take it back by hand. Look at compose.yaml:1."), refusal.c_str());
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
            QVERIFY2(files[name].contains("10.0.0.11:" + std::string(port)), files[name].c_str());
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
        row("a newer format", {".halab-pair", "halab-pair 2", "halab-pair 3", ".halab-pair:1: "});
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
        for (const char* after : {"basic_auth: {password: Kq7Zt2Lm9X, u: b}\nt: [c]\n", "t: [a]\n"}) {
            const auto undo = pairing::recordFileUndo("p.yml", before, after);
            QVERIFY(!pairing::formatUndoRecord({{.changedFiles = {{"p.yml", undo}}}}).contains("Zt2"));
            QCOMPARE(pairing::revertFile("p.yml", after, undo).has_value(), after[0] == 'b');
        }
    }

    void lineHashesConfirmNoSecret()
    {
        const auto hashesWith = [](const std::string& password) {
            const std::string text = "basic_auth: {password: " + password + "}\n";
            return pairing::recordFileUndo("p.yml", text, text + "t: [a]\n").lineHashes;
        };
        QVERIFY(hashesWith("Kq7Zt2Lm9X") == hashesWith("Ab1Cd2Ef3G"));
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
