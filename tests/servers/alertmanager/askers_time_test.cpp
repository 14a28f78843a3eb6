// Tests shifting the dates in API JSON for clients outside a lab, whose clock differs from the lab's.

#include "alertmanager/api/client_time.h"
#include "support/registry.h"

#include <QTest>

using namespace std::chrono_literals;

class ClientTimeShiftTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void shiftsOnlyDateFields_data()
    {
        QTest::addColumn<QString>("json");
        QTest::addColumn<QString>("expectedJson"); // Shifted by two hours.
        const auto row = [](const char* name, const char* json, const char* moved) {
            QTest::newRow(name) << json << moved;
        };
        const auto unchangedRow = [&](const char* name, const char* json) { row(name, json, json); };
        row("a silence", R"({"startsAt":"2026-01-01T23:30:00.123Z", "endsAt": "2026-01-02T01:30:00Z"})",
            R"({"startsAt":"2026-01-02T01:30:00.123Z", "endsAt": "2026-01-02T03:30:00Z"})");
        row("decimals and zone stay", R"({"updatedAt":"2026-01-01T10:00:00.123456789+05:30"})",
            R"({"updatedAt":"2026-01-01T12:00:00.123456789+05:30"})");
        row("names in any letter case", R"({"STARTSAT":"2026-01-01T10:00:00Z"})",
            R"({"STARTSAT":"2026-01-01T12:00:00Z"})");
        row("without seconds", R"({"startsAt":"2026-01-01T10:00Z"})", R"({"startsAt":"2026-01-01T12:00:00Z"})");
        // Three rows avoid raw strings, because moc parses their content and would mistake a brace for the end of the
        // function.
        row("behind labels", "[{\"labels\":{\"a\":\"}\"},\"startsAt\":\"2026-01-01T10:00:00Z\"}]",
            "[{\"labels\":{\"a\":\"}\"},\"startsAt\":\"2026-01-01T12:00:00Z\"}]");
        row("behind an alert without annotations", R"([{"annotations":{}},{"startsAt":"2026-01-01T10:00:00Z"}])",
            R"([{"annotations":{}},{"startsAt":"2026-01-01T12:00:00Z"}])");
        row("behind an alert whose annotations are null", R"([{"annotations":null},{"endsAt":"2026-01-01T10:00:00Z"}])",
            R"([{"annotations":null},{"endsAt":"2026-01-01T12:00:00Z"}])");
        unchangedRow("for ever", R"({"endsAt":"9999-12-31T23:59:59Z"})");
        unchangedRow("a label of that name", R"({"labels":{"startsAt":"2026-01-01T10:00:00Z"}})");
        unchangedRow("an annotation of that name", R"({"annotations":{"endsAt":"2026-01-01T10:00:00Z"}})");
        unchangedRow("a comment with a date", "{\"comment\":\"2026-01-01T10:00:00Z\",\"id\":\"\\\"startsAt\\\":\"}");
        unchangedRow("Go's zero time", R"({"endsAt":"0001-01-01T00:00:00.000Z"})");
        unchangedRow("not given", R"({"endsAt":"","startsAt":null})");
        unchangedRow("no date", R"({"startsAt":"now"})");
        unchangedRow("cut off", "{\"startsAt\":\"2026-01-01T10:0");
        unchangedRow("no JSON", "}}}]]\"\\");
        unchangedRow("empty", "");
    }

    void shiftsOnlyDateFields()
    {
        QFETCH(QString, json);
        QFETCH(QString, expectedJson);
        const auto shifted =
            halab::alertmanager::api::shiftTimestamps(json.toStdString(), [](halab::Time) { return 2h; });
        QCOMPARE(QString::fromStdString(shifted), expectedJson);
    }

    void keepsLabsPastInClientsPast_data()
    {
        QTest::addColumn<int>("ageMs"); // in the lab; negative in the future
        QTest::addColumn<int>("expectedShiftMs");
        QTest::newRow("now") << 0 << 2000;
        QTest::newRow("within the rounding") << 3 << 2003;
        QTest::newRow("before the rounding") << 9 << 2008;
        QTest::newRow("long ago") << 3'600'000 << 2008;
        QTest::newRow("in the future") << -1 << 2008;
    }

    void keepsLabsPastInClientsPast()
    {
        QFETCH(int, ageMs);
        QFETCH(int, expectedShiftMs);
        const halab::Time labNow{500'000h};
        const auto shift = halab::alertmanager::api::shiftToClientTime(
            labNow - ageMs * 1ms, labNow, {.rounded = 2008ms, .exact = 2000ms});
        QCOMPARE(shift / 1ms, expectedShiftMs);
    }
};

HALAB_TEST(ClientTimeShiftTest, "askers_time")
#include "askers_time_test.moc"
