// Tests that each lint rule reports its mistake and accepts similar, correct configurations.

#include "check/rule.h"
#include "rule_cases.h"
#include "support/registry.h"

#include <QtTest>

#include <set>

using namespace halab;
namespace pair = halab::test::deployed;

class RulesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void found_data()
    {
        QTest::addColumn<int>("number");
        int number = 0;
        for (const auto& one : pair::ruleCases())
            QTest::newRow(one.name) << number++;
    }
    void found()
    {
        QFETCH(const int, number);
        const auto& one = pair::ruleCases()[static_cast<std::size_t>(number)];
        auto rules = pair::rulesAfter(one.texts, one.change);
        rules.erase(std::unique(rules.begin(), rules.end()), rules.end());
        QStringList said;
        for (const auto& rule : rules)
            said << QString::fromStdString(rule);
        QCOMPARE(said.join(' '), QString::fromUtf8(one.expected));
    }

    void eachRuleHasItsCase()
    {
        std::set<std::string_view> found;
        for (const auto& one : pair::ruleCases())
            found.insert(one.expected);
        std::set<std::string_view> names;
        for (const deploy::lint::Rule& rule : deploy::lint::rules()) {
            QVERIFY2(found.contains(rule.id), std::string(rule.id).c_str());
            QVERIFY(!rule.found.empty() && !rule.happens.empty() && !rule.fix.empty() && rule.look != nullptr);
            // IDs must be unique, or one "halab: allow" comment would suppress two rules.
            QVERIFY2(names.insert(rule.id).second, ("two rules are called " + std::string(rule.id)).c_str());
        }
    }

    /// This is only a warning, because peers with different timings still deduplicate each other's notifications.
    void anotherTimeIsAWarningAtItsLine()
    {
        const auto found = pair::findingsAfter(
            {}, pair::ownAlertmanagerYml("am-2", {{"receiver: pager", "group_wait: 10s\n  receiver: pager"}}));
        QCOMPARE(found.size(), std::size_t{1});
        QVERIFY(found.front().severity == deploy::lint::Severity::Warning);
        QCOMPARE(found.front().place.file, std::string("other.yml"));
        QCOMPARE(found.front().place.line, 2);
        QCOMPARE(found.front().message,
            std::string(
                "group_wait is 30s on am-1 but 10s on am-2. The time of a notification depends on which of them "
                "sends it."));
    }

    void evidenceIsAnAddress()
    {
        for (const deploy::lint::Rule& rule : deploy::lint::rules())
            for (const auto& link : deploy::lint::evidenceOf(rule))
                QVERIFY2(link.starts_with("https://"), link.c_str());
        QCOMPARE(deploy::lint::evidenceOf(*deploy::lint::findRule("gossip-half-open")).front(),
            std::string("https://github.com/prometheus/alertmanager/issues/1909"));
    }

    void aCommentAllows_data()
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
    void aCommentAllows()
    {
        QFETCH(const QString, line);
        QTEST(deploy::lint::allows(line.toStdString(), "single"), "isAllowed");
    }
};

HALAB_TEST(RulesTest, "rules")

#include "rules_test.moc"
