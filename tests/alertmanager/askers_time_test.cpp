// Tests shifting the dates in API JSON for clients outside a lab, whose clock differs from the lab's.

#include "alertmanager/api/askers_time.h"
#include "support/registry.h"

#include <QTest>

using namespace std::chrono_literals;

class AskersTimeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void movesDatesAndNothingElse_data()
    {
        QTest::addColumn<QString>("json");
        QTest::addColumn<QString>("moved"); // Shifted by two hours.
        const auto row = [](const char* name, const char* json, const char* moved) {
            QTest::newRow(name) << json << moved;
        };
        const auto same = [&](const char* name, const char* json) { row(name, json, json); };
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
        same("for ever", R"({"endsAt":"9999-12-31T23:59:59Z"})");
        same("a label of that name", R"({"labels":{"startsAt":"2026-01-01T10:00:00Z"}})");
        same("an annotation of that name", R"({"annotations":{"endsAt":"2026-01-01T10:00:00Z"}})");
        same("a comment with a date", "{\"comment\":\"2026-01-01T10:00:00Z\",\"id\":\"\\\"startsAt\\\":\"}");
        same("Go's zero time", R"({"endsAt":"0001-01-01T00:00:00.000Z"})");
        same("not given", R"({"endsAt":"","startsAt":null})");
        same("no date", R"({"startsAt":"now"})");
        same("cut off", "{\"startsAt\":\"2026-01-01T10:0");
        same("no JSON", "}}}]]\"\\");
        same("empty", "");
    }

    void movesDatesAndNothingElse()
    {
        QFETCH(QString, json);
        QFETCH(QString, moved);
        QCOMPARE(QString::fromStdString(halab::alertmanager::api::moveDates(json.toStdString(), 2h)), moved);
    }
};

HALAB_TEST(AskersTimeTest, "askers_time")
#include "askers_time_test.moc"
