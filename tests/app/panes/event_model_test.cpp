// Tests that EventModel retains the newest events within its count and memory limits.

#include "app/sample_snapshot.h"
#include "gui/views/events/event_model.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QAbstractItemModelTester>

using namespace halab;
using namespace halab::app;

class EventModelTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void retainsNewestEvents_data()
    {
        QTest::addColumn<int>("bodyBytes");
        QTest::addColumn<int>("maxRows");
        QTest::newRow("small events: by number") << 10 << int(EventModel::eventsMax);
        QTest::newRow("large events: by memory") << 60'000 << 660;
    }

    void retainsNewestEvents()
    {
        QFETCH(int, bodyBytes);
        QFETCH(int, maxRows);
        EventModel model;
        EventId id = 0;
        for (int batch = 0; batch < 210; ++batch) {
            if (batch == 209) // the model is full, so this batch also removes rows
                new QAbstractItemModelTester(&model, &model);
            std::vector<Event> events;
            for (int i = 0; i < 100; ++i) {
                events.push_back(test::sampleEvent(
                    "am-1", kind::notificationRequest, {{"body", std::string(std::size_t(bodyBytes), 'x')}}));
                events.back().id = ++id;
            }
            model.add(std::make_shared<const std::vector<Event>>(std::move(events)));
        }
        QCOMPARE_LE(model.rowCount(), maxRows);
        QCOMPARE_GE(model.rowCount(), maxRows * 8 / 10);
        QCOMPARE(model.eventAt(model.rowCount() - 1)->id, id);
        QCOMPARE(model.eventAt(0)->id, id - EventId(model.rowCount()) + 1);
        // the time of the last evicted event
        QCOMPARE(model.wholeSince(), model.eventAt(0)->at - std::chrono::seconds{1});
    }

    /// Overfills the model with gossip probes and occasional decisions. All decisions must still be present.
    void evictsProbesBeforeDecisions()
    {
        EventModel model;
        constexpr int decisions = 500, probesEach = 99;
        for (int i = 0; i < decisions; ++i) {
            std::vector<Event> events;
            for (int probe = 0; probe < probesEach; ++probe)
                events.push_back(test::sampleEvent("am-1", kind::gossipSend, {{"message", std::string("ping")}}));
            events.push_back(test::sampleEvent("am-1", kind::decision, {}));
            model.add(std::make_shared<const std::vector<Event>>(std::move(events)));
            QCOMPARE_LE(model.rowCount(), int(EventModel::eventsMax));
        }
        QCOMPARE(int(std::ranges::count(model.events(), std::string(kind::decision), &Event::kind)), decisions);
        QCOMPARE(model.wholeSince(), zeroTime);
        std::size_t bytes = 0;
        for (const auto& event : model.events())
            bytes += event.bytes();
        QCOMPARE(model.bytes(), bytes);
    }
};

HALAB_TEST(EventModelTest, "event_model")
#include "event_model_test.moc"
