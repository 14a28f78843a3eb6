// Mixes edits of a design with those of the export's owner, in seeded sequences. After each export, every edit must
// stand in its own entry, or nothing may have been written. HALAB_CASES sets the number of sequences.

#include "base/edit/yaml_nodes.h"
#include "export/plan.h"
#include "export_update/temporary_export.h"
#include "support/registry.h"

#include <QTest>

#include <random>
#include <set>

using namespace halab;

namespace {

/// The jobs, rules and receivers by name, each with a number that stands in one of its settings.
using EntryValues = std::map<std::string, int>;

constexpr char sequenceLab[] = R"(halab: 3
id: shop
title: shop
topology:
  intervals: real
  machines: {mon-a: {address: 10.0.1.11}, mon-b: {address: 10.0.1.12}}
  defaults:
    prometheus:
      files: {/etc/prometheus/prometheus.yml: prometheus.yml, /etc/prometheus/rules.yml: rules.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, like: 3.13}
    alertmanager:
      files: {/etc/alertmanager/alertmanager.yml: alertmanager.yml}
      args: {cluster.peer: [alertmanager-1:9094, alertmanager-2:9094], config.file: /etc/alertmanager/alertmanager.yml}
  nodes:
    alertmanager-1: {kind: alertmanager, machine: mon-a}
    alertmanager-2: {kind: alertmanager, machine: mon-b}
    prometheus-1: {kind: prometheus, machine: mon-a}
    prometheus-2: {kind: prometheus, machine: mon-b}
)";

/// Returns the text of an entry's value, which is unique among all files.
std::string spellValue(const std::string& name, int value)
{
    const std::string number = std::to_string(value);
    return name.starts_with("job") ? "host" + number + ".example.org:80"
        : name.starts_with("Rule") ? "node_load1 > " + number
                                   : "channel" + number;
}

app::ExportInput makeSequenceDesign(const std::vector<std::string>& order, const EntryValues& values)
{
    std::string jobs, rules, receivers, routes;
    for (const std::string& name : order) {
        const std::string value = spellValue(name, values.at(name));
        if (name.starts_with("job")) {
            jobs += "- job_name: " + name + "\n  static_configs:\n  - targets:\n    - " + value + "\n";
        } else if (name.starts_with("Rule")) {
            rules += "  - alert: " + name + "\n    expr: " + value + "\n    for: 1m\n";
        } else {
            receivers += "- name: " + name +
                "\n  slack_configs:\n  - api_url_file: /secrets/slack\n    channel: " + value + "\n";
            routes += "  - receiver: " + name + "\n    matchers: [team=" + name + "]\n";
        }
    }
    const auto deployment = convert::readLabFiles(
        {{"lab.yaml", sequenceLab}, {"prometheus.yml", "rule_files:\n- rules.yml\nscrape_configs:\n" + jobs},
            {"rules.yml", "groups:\n- name: shop\n  rules:\n" + rules},
            {"alertmanager.yml",
                "route:\n  receiver: nobody\n  routes:\n" + routes + "receivers:\n- name: nobody\n" + receivers}});
    return {.deployment = deployment.value(), .name = "design"};
}

/// Returns "NAME=VALUE" for each entry that a server loads.
std::set<std::string> listDeployedEntries(const deploy::Deployment& deployment)
{
    std::set<std::string> out;
    const auto addEntry = [&](const yaml::Node& node) {
        const std::string name = memberText(&node, "job_name") + memberText(&node, "alert") + memberText(&node, "name");
        if (!name.starts_with("job") && !name.starts_with("Rule") && !name.starts_with("team"))
            return;
        yaml::forEachNode(node, [&](const yaml::Node& part) {
            if (part.scalar.starts_with("host") || part.scalar.starts_with("node_load1") ||
                part.scalar.starts_with("channel"))
                out.insert(name + '=' + trimSpace(part.scalar));
        });
    };
    const auto plain = exports::withoutOperator(deployment);
    for (const deploy::DeployedServer& server : plain.value().servers)
        if (const deploy::ServerFile* main = exports::mainConfigFile(server)) {
            yaml::forEachNode(*main->document.root, addEntry);
            for (const deploy::ServerFile* file : exports::filesReferencedBy(server, *main))
                yaml::forEachNode(*file->document.root, addEntry);
        }
    return out;
}

class EditSequence {
public:
    explicit EditSequence(unsigned seed)
        : m_random(seed)
    {
        for (const char* kind : {"job", "Rule", "team", "job", "Rule", "team", "job", "Rule", "team"})
            addToDesign(kind);
        target = pickTarget();
    }

    std::string pickTarget()
    {
        return std::string(exports::exportTargets()[m_random() % exports::exportTargets().size()].name);
    }

    Result<app::SavedExport> exportDesign()
    {
        log += "export " + target + "; ";
        return folder.write(makeSequenceDesign(m_order, m_designed), target);
    }

    void editDesign()
    {
        const std::string name = m_order[m_random() % m_order.size()];
        const auto choice = m_random() % 5;
        if (choice == 0)
            return addToDesign(name.starts_with("job") ? "job" : name.starts_with("Rule") ? "Rule" : "team");
        if (choice == 1) {
            log += "design reverses; ";
            std::ranges::reverse(m_order);
            return;
        }
        mayConflict = mayConflict || m_ownersEntries.contains(name) || (m_isFileRenamed && name.starts_with("Rule"));
        if (choice == 2 && m_order.size() > 7) {
            log += "design removes " + name + "; ";
            std::erase(m_order, name);
            m_expected.erase(name);
        } else {
            log += "design changes " + name + "; ";
            m_expected[name] = m_designed[name] = m_nextNumber++;
        }
    }

    void editFolder()
    {
        const auto entry = std::next(m_expected.begin(), std::ptrdiff_t(m_random() % m_expected.size()));
        const std::string name = entry->first;
        const int number = m_nextNumber++;
        switch (m_random() % 8) {
        case 0:
            log += "owner reformats and sorts; ";
            return reformatAndSort();
        case 1:
            log += "owner clones; ";
            return folder.turnIntoClone();
        case 2:
            return renameRuleFile();
        case 3: {
            if (name.starts_with("team")) // Its route would be a second edit.
                return;
            const std::string newName = name.substr(0, name.size() - 3) + std::to_string(number);
            log += "owner renames " + name + "; ";
            folder.replace(name, newName);
            m_expected[newName] = entry->second;
            m_expected.erase(name);
            break;
        }
        default:
            log += "owner changes " + name + "; ";
            folder.replace(spellValue(name, entry->second), spellValue(name, number));
            entry->second = number;
        }
        m_ownersEntries.insert(name);
    }

    std::set<std::string> listExpectedEntries() const
    {
        std::set<std::string> out;
        for (const auto& [name, value] : m_expected)
            out.insert(name + '=' + spellValue(name, value));
        return out;
    }

    bool roll(unsigned oneIn) { return m_random() % oneIn == 0; }

    test::TemporaryExport folder;
    std::string target, log;
    bool mayConflict = false; ///< True once both sides have changed one entry or file.

private:
    void addToDesign(const std::string& kind)
    {
        const std::string name = m_order.emplace_back(kind + std::to_string(m_nextNumber));
        m_expected[name] = m_designed[name] = m_nextNumber++;
        mayConflict = mayConflict || (m_isFileRenamed && kind == "Rule");
    }

    static void sortEntries(yaml::Node& node)
    {
        for (auto& [key, value] : node.members) {
            if (key.scalar == "rules" || key.scalar == "scrape_configs" || key.scalar == "receivers")
                std::ranges::sort(
                    value.items, std::greater(), [](const auto& item) { return yaml::canonicalYaml(item); });
            sortEntries(value);
        }
        std::ranges::for_each(node.items, sortEntries);
        std::ranges::sort(node.members, {}, [](const yaml::Member& member) { return member.key.scalar; });
    }

    /// Writes each file with one document as another tool would: sorted, indented anew and without comments.
    void reformatAndSort() const
    {
        for (const auto& [path, text] : folder.readConfigurations())
            if (!text.contains("\n---")) {
                yaml::Node root = yaml::parseResolvedYaml(text);
                sortEntries(root);
                folder.put(path, yaml::toBlockYaml(root));
            }
    }

    void renameRuleFile()
    {
        for (const auto& [path, text] : folder.readConfigurations())
            if (path.ends_with("/rules.yml")) {
                QFile::rename(folder.pathOf(path), folder.pathOf(folderOf(path) + "/alerts.yml"));
                m_isFileRenamed = true;
            }
        log += m_isFileRenamed ? "owner renames rules.yml; " : "";
        if (m_isFileRenamed)
            folder.replace("rules.yml", "alerts.yml");
    }

    std::mt19937 m_random;
    std::vector<std::string> m_order;
    EntryValues m_designed, m_expected;
    std::set<std::string> m_ownersEntries;
    int m_nextNumber = 100;
    bool m_isFileRenamed = false;
};

} // namespace

class EditSequencesTest : public QObject {
    Q_OBJECT

    int m_count = 0, m_conflictCount = 0;

private Q_SLOTS:
    static void everyEditStandsInItsEntry_data()
    {
        QTest::addColumn<unsigned>("seed");
        const int first = std::max(qEnvironmentVariableIntValue("HALAB_SEED"), 1);
        const int count = qEnvironmentVariableIsSet("HALAB_CASES") ? qEnvironmentVariableIntValue("HALAB_CASES") : 12;
        for (int seed = first; seed < first + count; ++seed)
            QTest::addRow("%d", seed) << unsigned(seed);
    }
    void everyEditStandsInItsEntry()
    {
        QFETCH(const unsigned, seed);
        EditSequence sequence(seed);
        ++m_count;
        VERIFY_RESULT(sequence.exportDesign());
        for (int round = 0; round < 3; ++round) {
            sequence.editFolder();
            if (sequence.roll(2))
                sequence.editFolder();
            if (sequence.roll(4)) {
                sequence.log += "owner exports it for " + (sequence.target = sequence.pickTarget()) + "; ";
                const auto saved = sequence.folder.writeItself(sequence.target);
                QVERIFY2(saved, (sequence.log + (saved ? "" : saved.error().message)).c_str());
            }
            sequence.editDesign();
            if (sequence.roll(5))
                sequence.target = sequence.pickTarget();
            const auto before = sequence.folder.readAll();
            if (const auto saved = sequence.exportDesign(); !saved) {
                QVERIFY2(sequence.mayConflict && sequence.folder.readAll() == before,
                    (sequence.log + saved.error().message).c_str());
                ++m_conflictCount;
                return;
            }
            QVERIFY2(!sequence.mayConflict && sequence.folder.lastResult.newErrors.empty(), sequence.log.c_str());
            const auto deployed = listDeployedEntries(sequence.folder.readDeployment().value());
            QVERIFY2(deployed == sequence.listExpectedEntries(), (sequence.log + joined(deployed)).c_str());
        }
    }

    void cleanupTestCase() const { qInfo("%d of %d sequences ended in a conflict", m_conflictCount, m_count); }
};

HALAB_TEST(EditSequencesTest, "edit_sequences")
#include "edit_sequences_test.moc"
