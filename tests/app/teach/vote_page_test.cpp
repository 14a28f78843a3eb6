// Tests the voting page in Chromium at the size of a phone, and the QR codes that lead to it. It needs no web app.

#include "app/teach/voting_room.h"
#include "classroom/classroom.h"
#include "common/plain_text.h"
#include "gui/kit/widgets/qr_code.h"
#include "gui/teach/classroom/seats/wall_view.h"
#include "oracle/browser.h"
#include "support/real_time.h"
#include "support/voting_phone.h"

using namespace halab;
using namespace halab::app;

class VotePageTest : public QObject {
    Q_OBJECT

    static QString readQrCode(QWidget& widget)
    {
        const QTemporaryDir folder;
        test::writeFile(folder.filePath("screen.png"), test::quickPng(widget.grab().toImage()));
        const auto result = test::run(
            test::findInstalledProgram("zbarimg"), {"--quiet", "--raw", "--nodbus", folder.filePath("screen.png")});
        return QString::fromUtf8(result.out).trimmed();
    }
    static bool shows(test::Browser& phone, const QString& selector, const QString& text)
    {
        return phone.becomes("document.querySelector(" + test::Browser::quoted(selector) + ")?.textContent.includes(" +
            test::Browser::quoted(text) + ")");
    }
    static bool reload(test::Browser& phone)
    {
        phone.evaluate("window.isOldPage = true");
        phone.call("Page.reload", {});
        return phone.becomes("!window.isOldPage");
    }
    /// Checks that the page fits a laptop and a phone, dark and light, and saves a picture of each.
    static void verifyLooks(test::Browser& phone, const QString& name)
    {
        const auto folder = qEnvironmentVariable("HALAB_SCREENSHOTS", "screenshots");
        for (const bool isDark : {true, false}) {
            for (const auto& [width, height] : {std::pair(1366, 768), std::pair(390, 844)}) {
                phone.setWindow(width, height, isDark);
                test::writeFile(QString("%1/%2-%3%4.png").arg(folder, name).arg(width).arg(isDark ? "-dark" : ""),
                    phone.screenshot());
                QVERIFY2(phone.becomes("document.documentElement.scrollWidth <= innerWidth"), qPrintable(name));
            }
        }
    }

private Q_SLOTS:
    static void initTestCase()
    {
        if (test::installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        test::LabWindow::useOwnSettings();
    }

    static void phoneVotesReloadsAndSeesNextQuestion()
    {
        test::VotingRoom room("9");
        QVERIFY(room.letAudienceIn());
        test::Browser phone(room.host().url());
        QVERIFY2(phone.isReady(), phone.log().constData());
        phone.setWindow(390, 844, false);
        const auto showsCaption = [&] { return shows(phone, "h1", labTextAsLine(room.frame().scene.caption)); };
        QVERIFY(showsCaption());
        QVERIFY(room.advanceToVote() && showsCaption() && phone.click("#number"));
        phone.type("6");
        QVERIFY(phone.click("#send") && shows(phone, "#refusal", "Enter a whole number from 0 to 5."));
        verifyLooks(phone, "vote-phone-refused");
        phone.evaluate("document.getElementById('number').select()");
        phone.type("2");
        QVERIFY(phone.click("#send") && shows(phone, "#status", "Your vote is in"));
        phone.evaluate("document.getElementById('number').select()");
        phone.type("3");
        QVERIFY(shows(phone, "#status", "Your vote is still 2."));
        QVERIFY(reload(phone) && phone.becomes("document.getElementById('number')?.value === '2'"));
        QVERIFY(test::waitFor([&] { return room.status() == "1 of 1 have voted."; }));
        test::saveScreenshot(room.projector(), "vote-number");
        QVERIFY(room.advance() && shows(phone, "#status", "closed"));
        QCOMPARE(room.frame().votes, (QMap<QString, int>{{"2", 1}}));

        room.presenter().back();
        QVERIFY(room.presenter().isVoteOpen() && shows(phone, "#status", "Your vote is in"));
        QVERIFY(room.advanceUntil([&] { return room.frame().outcome >= 0; }));
        QVERIFY(shows(phone, "#results dd.right", "") && shows(phone, "#results dd:last-child", "2"));
        test::saveScreenshot(room.projector(), "vote-outcome");
        verifyLooks(phone, "vote-phone-outcome");

        const auto offersChoices = [&] {
            return room.presenter().isVoteOpen() && !room.frame().scene.question.isNumber;
        };
        QVERIFY(room.advanceUntil(offersChoices) && showsCaption());
        const auto choice = room.frame().scene.question.choices.at(1);
        QVERIFY(phone.click("#choices button:nth-child(2)") && shows(phone, "#status", "Your vote is in"));
        QVERIFY(reload(phone) && shows(phone, "[aria-pressed=true]", choice.text.c_str()));
        auto& audience = room.host().roster().audience();
        for (int i = 0; i < 28; ++i)
            audience.cast(std::to_string(i), {audience.openQuestion()->key(), i < 3 ? "0" : i < 19 ? "1" : "2"});
        QVERIFY(test::waitFor([&] { return room.status() == "29 of 29 have voted."; }));
        test::saveScreenshot(room.projector(), "vote-open");
        verifyLooks(phone, "vote-phone");
        QVERIFY(room.advance());
        QCOMPARE(room.frame().votes.value(choice.id.c_str()), 17);
        test::saveScreenshot(room.projector(), "vote-spread");
        QVERIFY(room.advance() && shows(phone, "#results dd:last-child", choice.text.c_str()));
        const auto question = room.frame().scene.question;
        const auto right = std::ranges::find(question.choices, true, &lab::SceneQuestion::Choice::isCorrect);
        QVERIFY(shows(phone, "#results dd.right", right->text.c_str()));
        QVERIFY(shows(phone, "main", labTextAsLine(question.reason)) && !question.reason.empty());
        QCOMPARE(phone.evaluate("document.body.innerText").toString().count(labTextAsLine(question.prompt)), 1);
        verifyLooks(phone, "vote-phone-answer");
        room.presenter().back();
        room.presenter().back();
        QVERIFY(room.frame().votes.isEmpty() && !room.presenter().isVoteOpen());
        room.host().close();
        QVERIFY(shows(phone, "#status", "The talk has ended."));
    }

    static void worksByKeyboardAndOfflineAndKeepsTextAsText()
    {
        const auto machine = makeMachineHost();
        const auto server = classroom::Classroom::open(machine->host(), {IpAddress::v4(127, 0, 0, 1), 0}, {}).value();
        const auto& audience = server->roster().audience();
        const std::string markup = "<img src=x onerror=alert(1)> &amp;";
        auto screen = test::sampleVote();
        screen.title = screen.lead = screen.caption = screen.question->choices[0].text = markup;
        server->roster().showToAudience(screen);
        test::Browser phone("http://" + QString::fromStdString(server->address().toString()));
        QVERIFY2(phone.isReady(), phone.log().constData());
        for (const char* selector : {"#title", "#lead", "h1", "button"})
            QVERIFY2(shows(phone, selector, markup.c_str()), selector);
        QStringList accessible;
        for (const auto& node : phone.call("Accessibility.getFullAXTree", {})["nodes"].toArray())
            accessible << node[u"role"][u"value"].toString() + ' ' + node[u"name"][u"value"].toString();
        for (const auto& expected :
            {"heading " + markup, "group " + markup, std::string("button One"), std::string("status ")})
            QVERIFY2(accessible.contains(expected.c_str()), expected.c_str());

        const auto setOffline = [&](bool isOffline) {
            phone.call("Network.emulateNetworkConditions",
                {{"offline", isOffline}, {"latency", 0}, {"downloadThroughput", -1}, {"uploadThroughput", -1}});
        };
        phone.call("Network.enable", {});
        setOffline(true);
        QVERIFY(shows(phone, "#status", "No connection"));
        phone.press("Tab", 9);
        phone.press("Tab", 9);
        phone.press("Enter", 13);
        QVERIFY(shows(phone, ".unsent[aria-pressed=false]", "One") && !audience.hasVotes());
        setOffline(false);
        QVERIFY(test::waitFor([&] { return audience.shownPoll()->tally()["right"] == 1; }));

        screen.question = {.lab = "x", .id = "when", .unit = "s"};
        server->roster().showToAudience(screen);
        QVERIFY(phone.becomes("!document.getElementById('form').hidden") && phone.click("#number"));
        phone.type("2,5");
        phone.press("Enter", 13);
        QVERIFY(test::waitFor([&] { return audience.shownPoll()->tally()["2.5"] == 1; }));
    }

    static void qrCodesHoldTheAddress()
    {
        QrCodeView probe;
        probe.setText("probe");
        if (test::findInstalledProgram("zbarimg").isEmpty() || !probe.hasCode())
            QSKIP("zbarimg or the library qrcodegencpp is not installed");
        test::VotingRoom room("hour");
        QVERIFY(room.letAudienceIn());
        const auto url = room.host().url();
        QCOMPARE(readQrCode(room.projector()), url);
        QVERIFY(room.advanceUntil([&] { return !room.frame().assignment.labFolder.empty(); }));
        QCOMPARE(readQrCode(room.projector()), url);
        QVERIFY(room.advanceToVote());
        QCOMPARE(readQrCode(room.projector()), url);
        room.host().roster().audience().cast("phone", {room.host().roster().audience().openQuestion()->key(), "0"});
        QVERIFY(room.advance() && !room.frame().votes.isEmpty());
        QCOMPARE(readQrCode(room.projector()), url);
        WallView wall(room.host());
        wall.resize(1280, 720);
        wall.show();
        test::saveScreenshot(wall, "vote-wall");
        QCOMPARE(readQrCode(wall), url);
    }
};

HALAB_REAL_TIME_TEST(VotePageTest, "vote_page")
#include "vote_page_test.moc"
