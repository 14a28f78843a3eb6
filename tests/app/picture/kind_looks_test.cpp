// Tests that the GUI has display information for every node kind and every fault, so that a new one cannot be
// forgotten.

#include "cluster/nodes/faults.h"
#include "cluster/nodes/kinds.h"
#include "exercise/exercise.h"
#include "gui/kit/theme/node_kind_styles.h"
#include "gui/session/run_mark.h"
#include "host/vocabulary.h"
#include "lab/session.h"
#include "lab/words/event_text.h"
#include "lab/zoned_pair.h"
#include "support/registry.h"

#include <QTest>

#include <algorithm>
#include <set>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

class NodeKindStyleTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachKindHasDistinctStyle()
    {
        QCOMPARE(nodeKindStyles().size(), lab::kinds().size());
        std::set<std::string_view> labels;
        QList<QPainterPath> shapes;
        for (const auto& info : lab::kinds()) {
            const auto& style = nodeKindStyle(info.kind);
            const auto* kindName = info.keyword.data();
            QVERIFY2(style.kind == info.kind, kindName);
            QVERIFY2(style.label && style.pluralLabel && labels.insert(style.label).second, kindName);
            QVERIFY2(lab::columnOf(style.kind) < lab::columnCount, kindName);
            QVERIFY2(!style.settingsHint || QString::fromUtf8(style.settingsHint).contains(u"%1"), kindName);
            const QRectF box(0, 0, 40, 40);
            const auto shape = style.shape(box);
            QVERIFY2(!shape.isEmpty() && box.contains(shape.boundingRect()) && !shapes.contains(shape), kindName);
            shapes << shape;
        }
    }

    /// actsAsScrapeTarget() is true for a receiver node that has a scrape link but no notification link. Such a node
    /// represents an application, so the GUI hides its notification pages.
    void receiverThatIsOnlyScrapedIsAnApp()
    {
        lab::Snapshot lab;
        lab.nodes.emplace_back().name = "app";
        lab.nodes.back().kind = lab::NodeKind::Receiver;
        QVERIFY(!actsAsScrapeTarget(lab, lab.nodes.back()));
        lab.links.push_back({.from = "prometheus-1", .to = "app", .layer = lab::LinkLayer::Scrape});
        QVERIFY(actsAsScrapeTarget(lab, lab.nodes.back()));
        lab.links.push_back({.from = "alertmanager-1", .to = "app", .layer = lab::LinkLayer::Notification});
        QVERIFY(!actsAsScrapeTarget(lab, lab.nodes.back()));
    }

    void eachFaultHasTimelineMarkAndDescription_data()
    {
        QTest::addColumn<QString>("keyword");
        for (const auto& fault : lab::faults())
            QTest::newRow(fault.keyword.data()) << QString::fromUtf8(fault.keyword.data());
    }
    /// Each fault must produce an event with a timeline mark. Except for a reload, each fault must also have a
    /// description, such as "You stopped alertmanager-1."
    void eachFaultHasTimelineMarkAndDescription()
    {
        QFETCH(const QString, keyword);
        const auto& fault = *lab::faultNamed(keyword.toStdString());
        std::vector<Event> events;
        auto files = test::pair::labFiles(test::pair::labYaml() +
            "    p-0: {kind: target, machine: a}\n"
            "    kubernetes: {kind: kubernetes, files: {/manifests/p.yaml: p.yaml}}\n");
        files["p.yaml"] =
            "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: p}, spec: {selector: {matchLabels: {a: p}}, "
            "podManagementPolicy: Parallel, "
            "template: {metadata: {labels: {a: p}}, spec: {containers: [{name: p, image: p}]}}}}";
        const auto session =
            test::pair::openSession({.labFolder = {},
                                        .runtime = "simulated",
                                        .headless = true,
                                        .listener = [&](const Event& event) { events.push_back(event); }},
                files);
        QVERIFY2(session, session ? "" : session.error().message.c_str());
        auto& world = (*session)->world();
        const std::string node = fault.requiredNodeKind ? "pager"
            : keyword == "pod.delete"                   ? "p-0"
                                                        : "am-1",
                          file = "/etc/am.yml";
        world.runUntil([] { return false; }, 20s);
        if (!fault.isPossibleIn(lab::NodeState::Running)) {
            const std::string setupFault = fault.isPossibleIn(lab::NodeState::Stopped) ? "stop" : "pause";
            QVERIFY((*session)->perform({.fault = setupFault, .node = node, .otherNode = {}}, lab::Actor::Lab));
            world.runUntil([] { return false; }, 20s);
        }
        if (fault.keyword == "machine.uncordon")
            QVERIFY(test::pair::runCommands(**session, QStringLiteral("machine.drain a")));
        events.clear();
        const auto result =
            (*session)->perform({.fault = std::string(fault.keyword),
                                    .node = node,
                                    .otherNode = "am-2",
                                    .link = {.cut = fault.keyword == "link"},
                                    .duration = 3s,
                                    .file = file,
                                    .text = "{}",
                                    .flags = {{"log.level", {"debug"}}},
                                    .machineOrZone = fault.target == lab::FaultDefinition::Target::Zone ? "east" : "a",
                                    .number = 503},
                lab::Actor::Student);
        QVERIFY2(result, result ? "" : result.error().message.c_str());
        world.runUntil([] { return false; }, 5s);
        std::erase_if(events, [](const Event& event) {
            return event.fieldText("by") != "student" && event.kind != kind::configReloaded;
        });
        QVERIFY(std::ranges::any_of(events, [](const Event& event) { return runMarkOf(event).has_value(); }));
        // A reload has no description, because the server does not know who requested it.
        QCOMPARE(std::ranges::any_of(
                     events, [](const Event& event) { return lab::formatEventAsCommand(event).has_value(); }),
            fault.keyword != "reload");
    }
};

HALAB_TEST(NodeKindStyleTest, "kind_looks")

#include "kind_looks_test.moc"
