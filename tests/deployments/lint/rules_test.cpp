// Tests that each lint rule reports its mistake and accepts similar, correct configurations.

#include "lint/rule.h"
#include "rule_cases.h"
#include "support/registry.h"

#include <QtTest>

#include <set>

using namespace halab;
namespace pair = halab::test::deployed;

class RulesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reportsExpectedRule_data()
    {
        QTest::addColumn<int>("number");
        int number = 0;
        for (const auto& ruleCase : pair::ruleCases())
            QTest::newRow(ruleCase.name) << number++;
    }
    void reportsExpectedRule()
    {
        QFETCH(const int, number);
        const auto& ruleCase = pair::ruleCases()[static_cast<std::size_t>(number)];
        auto rules = pair::triggeredRuleIds(ruleCase.textChanges, ruleCase.modelChange);
        rules.erase(std::ranges::unique(rules).begin(), rules.end());
        QStringList reportedRules;
        for (const auto& rule : rules)
            reportedRules << QString::fromStdString(rule);
        QCOMPARE(reportedRules.join(' '), QString::fromUtf8(ruleCase.expectedRule));
    }

    /// A rule that passes a name to its message without asSubject() cannot be accepted for that server.
    void subjectsAreTheNamedServers_data() { reportsExpectedRule_data(); }
    void subjectsAreTheNamedServers()
    {
        QFETCH(const int, number);
        const auto& ruleCase = pair::ruleCases()[static_cast<std::size_t>(number)];
        for (const auto& finding : pair::lintWithChanges(ruleCase.textChanges, ruleCase.modelChange))
            for (const char* server : {"am-1", "am-2", "prom-1", "prom-2"})
                QVERIFY2(lint::isAmongSubjects(server, finding.subjects) == (finding.message.contains(server)),
                    (server + (" in " + finding.message)).c_str());
    }

    void everyRuleIsCompleteAndHasTestCase()
    {
        std::set<std::string_view> testedRules;
        for (const auto& ruleCase : pair::ruleCases())
            testedRules.insert(ruleCase.expectedRule);
        std::set<std::string_view> ruleIds;
        for (const lint::LintRule& rule : lint::rules()) {
            QVERIFY2(testedRules.contains(rule.id), std::string(rule.id).c_str());
            QVERIFY(
                !rule.description.empty() && !rule.consequence.empty() && !rule.fix.empty() && rule.check != nullptr);
            // IDs must be unique, or one "halab: allow" comment would suppress two rules.
            QVERIFY2(ruleIds.insert(rule.id).second, ("two rules are called " + std::string(rule.id)).c_str());
        }
    }

    /// A differing group_wait is only a warning, because peers with different timings still deduplicate each other's
    /// notifications.
    void warnsAtLineOfDifferingGroupWait()
    {
        const auto findings = pair::lintWithChanges({},
            pair::withSeparateAlertmanagerConfig("am-2", {{"receiver: pager", "group_wait: 10s\n  receiver: pager"}}));
        QCOMPARE(findings.size(), std::size_t{1});
        QVERIFY(findings.front().severity == lint::Severity::Warning);
        QCOMPARE(findings.front().location.file, std::string("other.yml"));
        QCOMPARE(findings.front().location.line, 2);
        QCOMPARE(findings.front().message,
            std::string(
                "group_wait is 30s on am-1 but 10s on am-2. The time of a notification depends on which of them "
                "sends it."));
    }

    void evidenceLinksAreHttpsUrls()
    {
        for (const lint::LintRule& rule : lint::rules())
            for (const auto& link : lint::evidenceUrls(rule))
                QVERIFY2(link.starts_with("https://"), link.c_str());
        QCOMPARE(lint::evidenceUrls(*lint::findRule("gossip-half-open")).front(),
            std::string("https://github.com/prometheus/alertmanager/issues/1909"));
    }

    void allowCommentSuppressesNamedRule_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<bool>("isAllowed");
        QTest::newRow("alone") << "# halab: allow single" << true;
        QTest::newRow("behind a value") << "replicas: 1 # halab: allow single" << true;
        QTest::newRow("among others") << "; halab: allow same-node, single" << true;
        QTest::newRow("another") << "# halab: allow same-node" << false;
        QTest::newRow("a part of a name") << "# halab: allow single-one" << false;
        QTest::newRow("no comment of ours") << "# allow single" << false;
    }
    void allowCommentSuppressesNamedRule()
    {
        QFETCH(const QString, line);
        QTEST(lint::lineSuppressesRule(line.toStdString(), "single"), "isAllowed");
    }
};

HALAB_TEST(RulesTest, "rules")

#include "rules_test.moc"
