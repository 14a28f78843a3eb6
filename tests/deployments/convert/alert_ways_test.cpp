// Tests the way that a design lights for an alert, a receiver, a job or an inhibition, and its sentence.

#include "base/text.h"
#include "cluster/design/mocks.h"
#include "convert/alert_ways.h"
#include "convert/design_routing.h"
#include "support/design_texts.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;

class AlertWaysTest : public QObject {
    Q_OBJECT

    static convert::AlertWays makeWays(const QString& edits)
    {
        auto design = test::makeCompanyDesign();
        for (const QString& edit : edits.split(u'|', Qt::SkipEmptyParts))
            if (const auto result = applyDesignEdit(design, test::parseFormEdit(edit)); !result)
                qFatal("%s", result.error().message.c_str());
        return {design, withMocks(design.nodes, design.site),
            std::make_shared<const exports::AlertRouting>(convert::evaluateRouting(design))};
    }

private Q_SLOTS:
    static void lightsTheWholeWay_data()
    {
        for (const char* column : {"edits", "part", "ends", "sentence"})
            QTest::addColumn<QString>(column);
        const auto add = [](const char* name, const QStringList& texts) {
            QTest::newRow(name) << texts[0] << texts[1] << texts[2] << texts[3];
        };
        const QString probe = "probe +;name=site;prober=box.example.org:9115;addresses=https://example.org/;"
                              "rules=SiteDown,SiteSlow";
        add("a rule", {"", "rule ShopDown", "on-call shop", "Reaches on-call by route 2, at most 2 min"});
        add("the default route",
            {"rule +;preset=MemoryLow", "rule MemoryLow", "node team", "Reaches team by the default route"});
        add("a receiver", {"rule +;preset=MemoryLow", "receiver team", "node team", "MemoryLow"});
        add("a job", {"", "targets shop", "on-call shop", "on-call"});
        add("a probe", {probe, "rule SiteDown", "on-call site", "Reaches on-call by route 2"});
        add("an inhibition", {probe + "|inhibition +", "rule SiteDown", "on-call site", "It inhibits SiteSlow"});
        add("no receiver",
            {"rule +;preset=MemoryLow|receiver team;routing=instead;matchers=a=b", "rule MemoryLow", "node",
                "It reaches nobody"});
    }
    static void lightsTheWholeWay()
    {
        QFETCH(const QString, edits);
        QFETCH(const QString, part);
        QFETCH(const QString, ends);
        QFETCH(const QString, sentence);
        convert::AlertWay way = makeWays(edits).follow(partOfEdit(test::parseFormEdit(part)).value());
        for (const char* server : {"prometheus-1", "prometheus-2", "alertmanager-1", "alertmanager-2"})
            QVERIFY2(way.nodes.erase(server) == 1, server);
        QCOMPARE(joined(way.nodes, " "), ends.toStdString());
        QVERIFY2(way.sentence.contains(sentence.toStdString()), way.sentence.c_str());
        QCOMPARE(joined(way.inhibitedNodes), sentence.contains("inhibits") ? "team" : "");
    }

    static void hasOneExampleForEachRoute()
    {
        const auto way = makeWays("targets shop;labels=team=web|receiver +;name=web;matchers=team=web")
                             .follow({.kind = lab::PartKind::Rule, .name = "InstanceDown"});
        QCOMPARE(way.examples.size(), 2U);
        QVERIFY(way.examples[0].get("team") != way.examples[1].get("team"));
        QCOMPARE(joined(way.senders), "prometheus-1, prometheus-2");
    }
};

HALAB_TEST(AlertWaysTest, "alert_ways")
#include "alert_ways_test.moc"
