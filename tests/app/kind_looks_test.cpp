// Tests that the GUI has display information for every node kind and every fault, so that a new one cannot be
// forgotten.

#include "cluster/nodes/faults.h"
#include "cluster/nodes/kinds.h"
#include "exercise/exercise.h"
#include "gui/kit/theme/kind_looks.h"
#include "gui/session/run_mark.h"
#include "host/vocabulary.h"
#include "lab/placed_pair.h"
#include "lab/session.h"
#include "lab/words/event_words.h"
#include "support/registry.h"

#include <QTest>

#include <algorithm>
#include <set>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

class KindLooksTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachKindHasOne()
    {
        QCOMPARE(kindLooks().size(), lab::kinds().size());
        std::set<std::string_view> labels;
        QList<QPainterPath> shapes;
        for (const auto& info : lab::kinds()) {
            const auto& look = lookOf(info.kind);
            const auto* word = info.word.data();
            QVERIFY2(look.kind == info.kind, word);
            QVERIFY2(look.label && look.several && labels.insert(look.label).second, word);
            QVERIFY2(lab::columnOf(look.kind) < lab::columnCount, word);
            QVERIFY2(!look.settings || QString::fromUtf8(look.settings).contains(u"%1"), word);
            const QRectF box(0, 0, 40, 40);
            const auto shape = look.shape(box);
            QVERIFY2(!shape.isEmpty() && box.contains(shape.boundingRect()) && !shapes.contains(shape), word);
            shapes << shape;
        }
    }

    /// Such a receiver stands in for an application, so its pages do not mention notifications.
    void whoIsOnlyScrapedIsAnApp()
    {
        lab::Snapshot lab;
        lab.nodes.emplace_back().name = "app";
        lab.nodes.back().kind = lab::NodeKind::Receiver;
        QVERIFY(!isApp(lab, lab.nodes.back()));
        lab.links.push_back({.from = "prometheus-1", .to = "app", .layer = lab::LinkLayer::Scrape});
        QVERIFY(isApp(lab, lab.nodes.back()));
        lab.links.push_back({.from = "alertmanager-1", .to = "app", .layer = lab::LinkLayer::Notification});
        QVERIFY(!isApp(lab, lab.nodes.back()));
    }

    void eachFaultIsToldOf_data()
    {
        QTest::addColumn<QString>("word");
        for (const auto& fault : lab::faults())
            QTest::newRow(fault.word.data()) << QString::fromUtf8(fault.word.data());
    }
    /// The description is a sentence such as "You stopped alertmanager-1."
    void eachFaultIsToldOf()
    {
        QFETCH(const QString, word);
        const auto& fault = *lab::faultNamed(word.toStdString());
        std::vector<Event> seen;
        const auto files = test::pair::files(test::pair::labText() + "    kubernetes: {kind: kubernetes}\n");
        const auto session = test::pair::open({.labFolder = {},
                                                  .runtime = "simulated",
                                                  .headless = true,
                                                  .listener = [&](const Event& event) { seen.push_back(event); }},
            files);
        QVERIFY2(session, session ? "" : session.error().message.c_str());
        auto& world = (*session)->world();
        const std::string node = fault.only ? "pager" : "am-1", file = "/etc/am.yml";
        world.runUntil([] { return false; }, 20s);
        if (!fault.possible(lab::NodeState::Running)) {
            const std::string first = fault.possible(lab::NodeState::Stopped) ? "stop" : "pause";
            QVERIFY((*session)->perform({.fault = first, .node = node, .other = {}}, lab::Actor::Lab));
            world.runUntil([] { return false; }, 20s);
        }
        if (fault.word == "machine.uncordon")
            QVERIFY(test::pair::play(**session, QStringLiteral("machine.drain a")));
        seen.clear();
        const auto done = (*session)->perform({.fault = std::string(fault.word),
                                                  .node = node,
                                                  .other = "am-2",
                                                  .link = {.cut = fault.word == "link"},
                                                  .by = 3s,
                                                  .file = file,
                                                  .text = "{}",
                                                  .flags = {{"log.level", {"debug"}}},
                                                  .place = fault.target == lab::Fault::Target::Zone ? "east" : "a",
                                                  .number = 503},
            lab::Actor::Student);
        QVERIFY2(done, done ? "" : done.error().message.c_str());
        world.runUntil([] { return false; }, 5s);
        std::erase_if(seen, [](const Event& event) {
            return event.fieldText("by") != "student" && event.kind != kind::configReloaded;
        });
        QVERIFY(std::ranges::any_of(seen, [](const Event& event) { return runMarkOf(event).has_value(); }));
        // A reload has no description, because the server does not know who requested it.
        QCOMPARE(std::ranges::any_of(seen, [](const Event& event) { return lab::commandOf(event).has_value(); }),
            fault.word != "reload");
    }
};

HALAB_TEST(KindLooksTest, "kind_looks")

#include "kind_looks_test.moc"
