// Varies the names, the layout and the style of single deployments with a seed. git applies and reverses each patch.

#include "base/edit/yaml_nodes.h"
#include "base/regex.h"
#include "base/text_file.h"
#include "common/output/file_patch.h"
#include "oracle/processes.h"
#include "pairing/pair_inputs.h"
#include "support/registry.h"

#include <QTemporaryDir>

#include <array>
#include <random>

using namespace halab;
using namespace halab::test;

namespace {

constexpr std::array pairInputNames{"compose", "debian", "units", "deployments", "statefulsets", "operator", "chart"};

std::string varyStyle(std::string text, const std::string& path, std::mt19937& random)
{
    const auto sometimes = [&] { return random() % 3 == 0; };
    const bool isYaml = path.ends_with("ml");
    if (isYaml && !text.contains(": |") && sometimes())
        text = yaml::formatYaml(yaml::parseResolvedYaml(text));
    if (isYaml && sometimes())
        text = Regex::compile(R"((?m)^( *\w+:)$)")->replaceAll(text, sometimes() ? "$1  " : "$1 # größer");
    if (isYaml && sometimes())
        text = Regex::compile(R"((?m)^( *)(volumes|scrape_configs|spec|receivers):)")
                   ->replaceAll(text, "\n$1# note\n$1$2:");
    if (isYaml && sometimes())
        text.insert(0, "---\n");
    if (sometimes())
        text.pop_back();
    if (isYaml && sometimes())
        replaceAll(text, "\n", "\r\n");
    return isYaml && sometimes() ? "\xEF\xBB\xBF" + text : text;
}

edit::FileTexts varyInput(const std::string& name, std::mt19937& random)
{
    const auto choose = [&](const std::vector<std::string>& choices) { return choices[random() % choices.size()]; };
    Replacements names{{"name: pager", "name: heartbeat"}, {"receiver: pager", "receiver: heartbeat"}};
    if (name != "chart")
        names.insert(names.end(),
            {{"alert: Fog", "alert: " + choose({"Watchdog", "Mist"})},
                {"- name: quay", "- name: " + choose({"high-availability", "heartbeat", "pier"})}});
    if (const std::string service = choose({"am", "alerts-1", "mon_alertmanager"}); name == "compose")
        names.insert(names.end(),
            {{"  alertmanager:", "  " + service + ":"}, {"'alertmanager:", "'" + service + ":"},
                {"  prometheus:", "  " + choose({"prom", "prometheus-1", "metrics"}) + ":"},
                {"job_name: cranes", "job_name: high-availability"}});
    const std::string folder = choose({"", "ops/", "my site/mon1/"});
    edit::FileTexts out;
    for (const auto& [path, text] : readPairInput(name, names))
        out[folder + (path == "compose.yaml" ? choose({path, "docker-compose.yml", "monitoring.yml"}) : path)] =
            varyStyle(text, path, random);
    return out;
}

} // namespace

class PairPropertiesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void patchIsCompleteAndReversible_data()
    {
        QTest::addColumn<unsigned>("seed");
        for (unsigned seed = 0; seed < 70; ++seed)
            QTest::addRow("%s, seed %u", pairInputNames.at(seed % pairInputNames.size()), seed) << seed;
    }
    void patchIsCompleteAndReversible()
    {
        QFETCH(unsigned, seed);
        std::mt19937 random(seed);
        const QTemporaryDir folder, other;
        const auto files = varyInput(pairInputNames.at(seed % pairInputNames.size()), random);
        writeTexts(files, folder.path());
        pairing::PairOptions options{.heartbeatUrl = random() % 2 == 0 ? "https://beat.example.org/" : "",
            .folder = folder.path().toStdString()};
        if (seed % pairInputNames.size() < 3 && random() % 2 == 0)
            options.machines = random() % 3 == 0 ? std::vector<std::string>{"fd00::11", "fd00::12"} : twoMachines;
        const auto machine = makeMachineHost();
        const Disk& disk = machine->host().disk();
        const auto read = [&] { return deploy::readDeployment(deploy::collectFiles(disk, {options.folder}).value()); };
        const auto input = read();
        const auto result = pairing::planPair(input, options);
        QCOMPARE(result.problem, "");
        QCOMPARE(result.newServers.size(), 2);
        const auto patch =
            app::makeFilePatch({.folder = options.folder, .base = {}, .texts = input.files}, result.files).value();
        writeTexts({{"patch", patch.toUnifiedDiff()}}, other.path());

        QCOMPARE(run("git", {"-C", folder.path(), "apply", other.filePath("patch")}).code, 0);
        for (const auto& [path, before] : files) {
            const auto old = QByteArray::fromStdString(before),
                       now = QByteArray::fromStdString(disk.read(options.folder + "/" + path).value());
            QCOMPARE(now.count("\r\n"), old.contains('\r') ? now.count('\n') : 0);
            QCOMPARE(now.first(3), old.first(3));
            QCOMPARE(now.count("# größer") + now.count("# note"), old.count("# größer") + old.count("# note"));
        }
        const auto again = pairing::planPair(read(), options);
        QVERIFY2(again.problem.empty() && again.files.empty(), printPair(again).c_str());

        QCOMPARE(run("git", {"-C", folder.path(), "apply", "--reverse", other.filePath("patch")}).code, 0);
        QCOMPARE(read().files.size(), files.size());
        for (const auto& [path, before] : files)
            QCOMPARE(disk.read(options.folder + "/" + path).value(), before);
    }
};

HALAB_TEST(PairPropertiesTest, "properties")
#include "properties_test.moc"
