// Tests the last proof of a patch from both sides: it rejects damaged patches, and sound inputs in other spellings get
// the same pair or a refusal.

#include "base/edit/line_diff.h"
#include "base/edit/yaml_nodes.h"
#include "base/regex.h"
#include "convert/selection.h"
#include "deploy/paths.h"
#include "pairing/pair_inputs.h"
#include "pairing/proof.h"
#include "pairing/server_settings.h"
#include "support/registry.h"

#include <random>

using namespace halab;
using namespace halab::test;

class PairProofTest : public QObject {
    Q_OBJECT

    /// Calls `use` with the servers that the readers find after the changes.
    static auto withPatchedFiles(const edit::FileTexts& files, const edit::FileTexts& changed,
        const pairing::PairOptions& options, const auto& use)
    {
        const auto input = deploy::readDeployment(files);
        pairing::PairDraft draft(input, convert::selectDeployment(input).value().deployment, options);
        for (const auto& [file, text] : changed)
            draft.write(file, text, {});
        draft.reread();
        return use(draft);
    }

    /// Returns all settings of all servers, with their own flags and data folders.
    static std::string describeServers(const pairing::PairDraft& draft)
    {
        std::set<std::string> out;
        const auto settings = readServerSettings(draft);
        for (std::size_t i = 0; i < settings.size(); ++i) {
            const pairing::PairMember& member = draft.members()[i];
            const std::string server = lint::kindName(member->kind, 1) + (member.isNew ? " 2: " : " 1: ");
            out.insert(server + member->storage.identity);
            for (const auto& [name, value] : settings[i].values)
                out.insert(server + name + "=" + value);
            for (const deploy::ServerFlag& flag : member->flags)
                out.insert(server + flag.name + "=" + flag.value.value);
        }
        return Regex::compile("//+")->replaceAll(joined(out, "\n"), "/");
    }

    static void shuffle(auto& items, std::mt19937& random)
    {
        for (std::size_t count = items.size(); count > 1; --count)
            std::swap(items[count - 1], items[random() % count]);
    }

    static void respellYaml(yaml::Node& node, std::mt19937& random)
    {
        shuffle(node.members, random);
        for (yaml::Node& item : node.items)
            respellYaml(item, random);
        for (auto& [key, value] : node.members) {
            if (key.scalar == "environment" && random() % 2 == 0)
                value = yaml::parseResolvedYaml("{TZ: UTC}");
            for (yaml::Node& item : key.scalar == "volumes" ? std::span(value.items) : std::span<yaml::Node>())
                if (const auto parts = splitAt(item.scalar, ':'); parts.size() > 1 && random() % 2 == 0)
                    item = yaml::parseResolvedYaml(std::string("{type: ") +
                        (parts[0].starts_with('.') ? "bind" : "volume") + ", source: '" + parts[0] +
                        "', target: " + parts[1] + "}");
                else if (item.scalar.starts_with("./") && random() % 2 == 0)
                    item.scalar.insert(2, "/");
            respellYaml(value, random);
        }
    }

    static std::string respellUnit(std::string text, std::mt19937& random)
    {
        const auto sometimes = [&](const char* pattern, const char* replacement) {
            if (random() % 3 == 0)
                text = Regex::compile(pattern)->replaceAll(text, replacement);
        };
        sometimes(R"( \\\n +)", " ");
        sometimes(R"((path|file) /)", "$1\t/");
        sometimes(R"((--storage\S*path) /)", "$1 //");
        sometimes(R"((?m)^(ReadWritePaths=)(.*)$)", "$1\"$2\"");
        sometimes("=/srv/", "=/srv//");
        sometimes(R"((?s)^(.*)(\[Install\].*)$)", "$2$1");
        sometimes(R"((User=monitor\n)(ProtectSystem=strict\n))", "$2$1");
        return text;
    }

    static edit::FileTexts respell(edit::FileTexts files, std::mt19937& random)
    {
        for (auto& [path, text] : files) {
            if (path.ends_with(".service"))
                text = respellUnit(text, random);
            if (!path.ends_with("ml"))
                continue;
            std::vector<std::string> documents;
            for (const QString& document : QString::fromStdString(text).split("\n---\n")) {
                yaml::Node root = yaml::parseResolvedYaml(document.toStdString() + "\n");
                respellYaml(root, random);
                documents.push_back(document.contains(": |") ? document.toStdString() + "\n" : yaml::formatYaml(root));
            }
            shuffle(documents, random);
            text = joined(documents, "---\n");
        }
        return files;
    }

    static edit::FileTexts readRichInput(const std::string& name)
    {
        if (name == "compose")
            return readPairInput(name,
                {{"      - silences:/alertmanager\n",
                    "      - silences:/alertmanager\n      - ./keys:/run/keys\n    environment: [TZ=UTC]\n    "
                    "command:\n"
                    "      - --config.file=/etc/alertmanager/alertmanager.yml\n      - --storage.path=/alertmanager\n"
                    "      - --log.level=warn\n"}});
        return name == "units"
            ? readPairInput(name, {{"ProtectSystem=strict\n", "ProtectSystem=strict\nEnvironment=TZ=UTC\n"}})
            : readPairInput(name);
    }

private Q_SLOTS:
    static void otherSpellingsGetTheSamePair_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<bool>("hasMachines");
        for (const QString input : {"compose", "units", "deployments", "statefulsets"})
            for (const bool hasMachines : {false, true})
                if (!hasMachines || input == "compose" || input == "units")
                    QTest::addRow("%s on %d machines", qPrintable(input), hasMachines ? 2 : 1) << input << hasMachines;
    }
    static void otherSpellingsGetTheSamePair()
    {
        QFETCH(const QString, input);
        QFETCH(const bool, hasMachines);
        const pairing::PairOptions options{.machines = hasMachines ? twoMachines : std::vector<std::string>()};
        const auto describePair = [&](const edit::FileTexts& files) {
            const auto pair = pairing::planPair(deploy::readDeployment(files), options);
            return pair.problem.empty() ? withPatchedFiles(files, pair.files, options, describeServers) : "";
        };
        const auto files = readRichInput(input.toStdString());
        const std::string expected = describePair(files);
        int patches = 0;
        for (unsigned seed = 0; seed < 12; ++seed) {
            std::mt19937 random(seed);
            const std::string found = describePair(respell(files, random));
            QVERIFY2(found.empty() || found == expected,
                ("seed " + std::to_string(seed) + "\n" + edit::formatUnifiedDiff("servers", expected, found)).c_str());
            patches += found.empty() ? 0 : 1;
        }
        QVERIFY2(patches >= 4, std::to_string(patches).c_str());
    }

    static void damagedPatchIsRejected_data()
    {
        for (const char* column : {"input", "old", "damage"})
            QTest::addColumn<QString>(column); // The last `old` of the patched files is replaced.
        const auto add = [](const char* input, const QString& old, const QString& damage) {
            QTest::addRow("%s: %s", input, qPrintable(old.simplified() + " to " + damage.simplified()))
                << input << old << damage;
        };
        add("compose", "./keys:", "./keys-2:");
        add("compose", ":/run/keys", ":/run/other");
        add("compose", "./conf:", "./conf-2:");
        add("compose", "silences-2:/", "silences:/");
        add("compose", "samples-2:/prometheus", "samples:/prometheus");
        add("compose", "samples-2:/prometheus", "samples-2:/elsewhere");
        add("compose", "TZ=UTC", "TZ=CET");
        add("compose", "TZ=UTC", "LANG=C");
        add("compose", "--log.level=warn", "--log.level=info");
        add("compose", "prometheus:v3.5.3", "prometheus:v3.5.2");
        add("units", "path=/srv/prometheus-2", "path=/srv/prometheus");
        add("units", "path=/srv/alertmanager-2", "path=/srv/prometheus");
        add("units", "User=monitor", "User=root");
        add("units", "Environment=TZ=UTC\n", "");
        add("units", "ExecStart=", "ExecStartPre=/bin/rm -r /srv/prometheus/wal\nExecStart=");
        add("units", "/etc/prometheus/prometheus.yml", "/etc/prometheus/other.yml");
        add("deployments", "mountPath: /etc/alertmanager", "mountPath: /etc/other");
        add("deployments", "alertmanager:v0.33.1", "alertmanager:v0.33.0");
    }
    static void damagedPatchIsRejected()
    {
        QFETCH(const QString, input);
        QFETCH(const QString, old);
        QFETCH(const QString, damage);
        const auto files = readRichInput(input.toStdString());
        auto changed = pairing::planPair(deploy::readDeployment(files), {}).files;
        QVERIFY(withPatchedFiles(files, changed, {}, pairing::proveNewServers));
        auto found = std::ranges::find_if(changed, [&](const auto& file) {
            return (file.first.ends_with("-2.service") || file.first.ends_with(".yaml")) &&
                file.second.contains(old.toStdString());
        });
        QVERIFY(found != changed.end());
        found->second.replace(found->second.rfind(old.toStdString()), std::size_t(old.size()), damage.toStdString());
        QVERIFY(!withPatchedFiles(files, changed, {}, pairing::proveNewServers));
    }
};

HALAB_TEST(PairProofTest, "proof")
#include "proof_test.moc"
