// Tests the classroom protocol: message serialization, limits on untrusted input, join codes and CSV escaping.

#include "base/json.h"
#include "classroom/join_code.h"
#include "classroom/messages.h"
#include "classroom/results.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::classroom;

class MessagesTest : public QObject {
    Q_OBJECT

    static StudentReport sampleReport()
    {
        StudentReport report{.ticket = "t", .lastCommandNumber = 7, .progress = {}};
        report.progress = {.lab = "lose-one-prometheus",
            .step = 2,
            .stepCount = 4,
            .points = 70,
            .checksPassed = 6,
            .hintsTaken = 1,
            .isWaiting = true,
            .answers = {{"why", {.value = "“it never got the alert”, <b>", .isRight = false, .wrongAttempts = 2}}}};
        return report;
    }

private Q_SLOTS:
    void messagesRoundTripThroughJson()
    {
        const auto report = sampleReport();
        const auto parsed = parseStudentReport(toJson(report));
        QVERIFY(parsed);
        QCOMPARE(parsed->lastCommandNumber, report.lastCommandNumber);
        QVERIFY(parsed->progress == report.progress);

        const ReportResponse reply{.commands = {{.number = 3,
                                       .kind = TeacherCommand::Kind::OpenTask,
                                       .text = "a\nb",
                                       .task = {"x", "classroom", 2}}},
            .isFrozen = true};
        const auto parsedReply = parseReportResponse(toJson(reply));
        QVERIFY(parsedReply && parsedReply->isFrozen);
        QVERIFY(parsedReply->commands == reply.commands);

        const auto welcome =
            parseJoinResponse(toJson(JoinResponse{.ticket = "t", .seat = 9, .task = {"x", "workshop", 0}}));
        QVERIFY(welcome);
        QCOMPARE(welcome->seat, 9);
        QVERIFY((welcome->task == ClassTask{"x", "workshop", 0}));
    }

    void rejectsMalformedJoinRequest_data()
    {
        QTest::addColumn<QByteArray>("text");
        for (const char* text : {"", "[]", "7", "{", "{\"name\":7}", "{\"name\":\"\"}", "{\"name\":\"  \"}"})
            QTest::newRow(text) << QByteArray(text);
        QTest::newRow("too long") << QByteArray("{\"name\":\"" + QByteArray(int(bodyBytesMax), 'x') + "\"}");
        QTest::newRow("too deep") << QByteArray(5000, '[');
    }

    void rejectsMalformedJoinRequest()
    {
        QFETCH(QByteArray, text);
        QVERIFY(!parseJoinRequest(text.toStdString()));
    }

    void clampsProgressToLimits()
    {
        auto report = sampleReport();
        report.progress.step = 5000;
        report.progress.stepCount = 9999;
        report.progress.points = -3;
        report.progress.lab = std::string(500, 'x');
        for (int i = 0; i < 90; ++i)
            report.progress.answers["q" + std::to_string(i)] = {.value = std::string(100, 'y')};
        const auto parsed = parseStudentReport(toJson(report));
        QVERIFY(parsed);
        const auto& progress = parsed->progress;
        QCOMPARE(progress.stepCount, stepsMax);
        QCOMPARE(progress.step, stepsMax);
        QCOMPARE(progress.points, 0);
        QCOMPARE(progress.lab.size(), idBytesMax);
        QCOMPARE(progress.answers.size(), answersMax);
        QVERIFY(parseStudentReport(R"({"ticket":7,"seen":1e300,"progress":{"step":"x","answers":[1]}})"));
    }

    void labViewRoundTripsThroughJson()
    {
        auto report = sampleReport();
        report.labPreview = LabPreview{.elapsedSeconds = 113,
            .isPaused = true,
            .lastMessage = "The rule holds.",
            .nodes = {{.name = "alertmanager-1",
                          .kind = "alertmanager",
                          .state = "running",
                          .statusText = "ready",
                          .badge = "sent 1",
                          .badgeKind = "notification",
                          .position = 0,
                          .notificationsSent = 1},
                {.name = "<b>webhook</b>", .kind = "receiver", .state = "stopped"}},
            .links = {{.from = 0, .to = 1, .layer = "notification", .isCut = true, .faultText = "cut by you, 00:24"}},
            .checks = {{.title = "Alert firing", .verdict = "pass", .text = "after 99 s"}}};
        const auto parsed = parseStudentReport(toJson(report));
        QVERIFY(parsed && parsed->labPreview);
        QVERIFY(*parsed->labPreview == *report.labPreview);
        QVERIFY2(!parseStudentReport(toJson(sampleReport()))->labPreview, "nobody has asked for it");
    }

    void clampsLabViewToLimits()
    {
        LabPreview large{.lastMessage = std::string(5000, 'x')};
        for (int i = 0; i < 500; ++i) {
            large.nodes.push_back({.name = std::string(300, 'n'), .kind = "target", .state = "running"});
            large.links.push_back({.from = i, .to = 0, .layer = "scrape"});
            large.checks.push_back({.title = std::string(900, 't'), .verdict = "pass"});
        }
        auto report = sampleReport();
        report.labPreview = large;
        const auto text = toJson(report);
        QVERIFY2(text.size() < bodyBytesMax, "who sends keeps to the bounds, too");
        const auto parsed = parseStudentReport(text);
        QVERIFY(parsed && parsed->labPreview);
        QCOMPARE(parsed->labPreview->nodes.size(), previewNodesMax);
        QCOMPARE(parsed->labPreview->nodes[0].name.size(), previewNameBytesMax);
        QCOMPARE(parsed->labPreview->links.size(), previewNodesMax); // links to dropped nodes are removed
        QCOMPARE(parsed->labPreview->checks.size(), previewChecksMax);
        const auto malformed = parseStudentReport(
            R"({"ticket":"t","picture":{"seconds":-1e300,"nodes":[7,{"name":[]}],"links":[{"from":0,"to":9},{"from":-1}]}})");
        QVERIFY(malformed && malformed->labPreview);
        QCOMPARE(malformed->labPreview->elapsedSeconds, 0);
        QVERIFY(malformed->labPreview->links.empty());
    }

    /// Older releases cannot watch a student's lab and omit the fields for that feature. Their messages must still
    /// parse.
    void parsesLegacyMessages()
    {
        const auto report = parseStudentReport(R"({"ticket":"t","seen":3,"progress":{"lab":"x","step":1,"steps":4}})");
        QVERIFY(report && !report->labPreview);
        QCOMPARE(report->progress.step, 1);
        const auto reply = parseReportResponse(R"({"frozen":true,"orders":[]})");
        QVERIFY(reply && reply->isFrozen && !reply->isWatched);
    }

    /// Truncation never splits a UTF-8 character, and single-line texts lose their line breaks.
    void truncatesAtCharacterBoundary()
    {
        QCOMPARE(truncateToLine("Zoë\n", 3), std::string("Zo"));
        QCOMPARE(truncateToLine("  a\tb\r\n", 80), std::string("a b"));
        QCOMPARE(truncateToLine("\xff", 80), std::string("\xEF\xBF\xBD"));
        QCOMPARE(truncateMultiline("a\nb", 80), std::string("a\nb"));
    }

    void joinCodeRoundTrips_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<int>("codeLength");
        QTest::newRow("usual port") << "192.168.178.23:7410" << 9;
        QTest::newRow("loopback") << "127.0.0.1:7410" << 9;
        QTest::newRow("other port") << "10.0.0.5:18080" << 14;
        QTest::newRow("largest") << "255.255.255.255:65535" << 14;
    }

    void joinCodeRoundTrips()
    {
        QFETCH(QString, address);
        QFETCH(int, codeLength);
        const auto code = joinCodeOf(*SocketAddress::parse(address.toStdString()));
        QCOMPARE(int(code.size()), codeLength);
        auto typed = QString::fromStdString(code).toLower().replace(u'1', u'l').replace(u'0', u'o');
        for (const auto& text : {typed, typed.remove(u'-')}) {
            const auto endpoint = parseClassAddress(text.toStdString());
            QVERIFY2(endpoint, code.c_str());
            QCOMPARE(QString::fromStdString(endpoint->toString()), address);
        }
    }

    /// At most 1 in 50 single-character typos may be accepted as another address.
    void detectsTyposInJoinCode()
    {
        const auto code = joinCodeOf(*SocketAddress::parse("192.168.178.23:7410"));
        int typos = 0, undetected = 0;
        for (std::size_t at = 0; at < code.size(); ++at)
            for (const char other : std::string("0123456789ABCDEFGHJKMNPQRSTVWXYZ")) {
                auto typed = code;
                if (typed[at] == '-' || typed[at] == other)
                    continue;
                typed[at] = other;
                ++typos;
                undetected += int(parseClassAddress(typed).has_value());
            }
        QVERIFY2(undetected * 50 <= typos, qPrintable(QString::number(undetected)));
    }

    void parsesClassAddress_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<QString>("expectedAddress"); // empty if rejected
        const auto row = [](const char* typed, const char* place) { QTest::newRow(typed) << typed << place; };
        row("10.0.0.5", "10.0.0.5:7410");
        row(" http://10.0.0.5:8000/ ", "10.0.0.5:8000");
        row("[::1]:8000", "[::1]:8000");
        row("::1", "[::1]:7410");
        row("room-5", "room-5:7410");
        row("teachers", "teachers:7410"); // eight characters, but not a join code
        row("room.example:80", "room.example:80");
        row("", "");
        row("a b", "");
        row("user@host", "");
        row("host:0", "");
        row("host:x", "");
        row("host/path", "");
    }

    void parsesClassAddress()
    {
        QFETCH(QString, input);
        QFETCH(QString, expectedAddress);
        const auto found = parseClassAddress(input.toStdString());
        QCOMPARE(found ? QString::fromStdString(found->toString()) : QString(), expectedAddress);
    }

    void escapesFormulasInCsvCells_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("cell");
        const auto row = [](const char* text, const char* cell) {
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(cell);
        };
        row("Anna", "Anna");
        row("O'Neil", "O'Neil");
        row("=1+1", "'=1+1");
        row(" =1+1", "' =1+1");
        row("+49", "'+49");
        row("-1", "'-1");
        row("@SUM(A1)", "'@SUM(A1)");
        row("＝1", "'＝1");
        row("=HYPERLINK(\"x\",\"y\")", "\"'=HYPERLINK(\"\"x\"\",\"\"y\"\")\"");
        row("a,b", "\"a,b\"");
        row("a;b", "\"a;b\"");
    }

    void escapesFormulasInCsvCells()
    {
        QFETCH(QString, text);
        QFETCH(QString, cell);
        QCOMPARE(QString::fromStdString(escapeCsvCell(text.toStdString())), cell);
    }
};

HALAB_TEST(MessagesTest, "messages")
#include "messages_test.moc"
