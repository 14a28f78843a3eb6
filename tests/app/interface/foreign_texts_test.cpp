// Tests that untrusted text cannot inject markup or control characters into terminal output, reports, logs or the
// GUI.

#include "app/course/untrusted_lab.h"
#include "app/lab_window.h"
#include "cli/log_printer.h"
#include "gui/inspector/query/answer_model.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/shell/opening/lab_consent_dialog.h"
#include "gui/views/events/events_panel.h"
#include "gui/workspace/panes/lab_panes.h"
#include "support/registry.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QHelpEvent>
#include <QLabel>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QProcess>
#include <QTextDocument>
#include <QXmlStreamReader>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::sanitizedUntrustedText;
using test::Student;
using test::UntrustedLab;
using test::untrustedText;

class UntrustedTextTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }

    void sanitizesTerminalOutput()
    {
        const UntrustedLab lab;
        const auto out = runHalab({"run", lab.path(), "--solve", "--runtime=simulated"}, 0);
        QVERIFY2(test::findControlCharacter(out).isEmpty(), qPrintable(test::findControlCharacter(out)));
        QVERIFY2(out.contains(sanitizedUntrustedText), qPrintable(out));
        for (const auto& line : out.split(u'\n'))
            QVERIFY2(!line.trimmed().startsWith(QStringLiteral("✔ A check that nobody")), qPrintable(out));
    }

    void sanitizesJunitReport()
    {
        const UntrustedLab lab;
        const auto path = lab.labsFolder() + QStringLiteral("/report.xml");
        const auto out = runHalab({"grade", lab.path(), "--runtime=simulated", "--junit", path}, 0);
        QVERIFY2(test::findControlCharacter(out).isEmpty(), qPrintable(test::findControlCharacter(out)));
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QXmlStreamReader xml(&file);
        int cases = 0;
        while (!xml.atEnd())
            cases += xml.readNext() == QXmlStreamReader::StartElement && xml.name() == u"testcase" ? 1 : 0;
        QVERIFY2(!xml.hasError(), qPrintable(xml.errorString()));
        QCOMPARE(cases, 2);
    }

    void sanitizesLogLines()
    {
        Event event;
        event.kind = "log";
        event.fields = {{"level", std::string("info")}, {"msg", untrustedText.toStdString()}};
        for (const bool json : {false, true}) {
            const auto line = QString::fromStdString(logLine(event, json));
            QVERIFY2(!line.contains(u'\n') && !line.contains(QChar(0x1b)), qPrintable(line));
        }
    }

    /// Bold text and inline code in a lab's Markdown are rendered. HTML tags and images are not. A link becomes plain
    /// text with its URL.
    void restrictsMarkdownInLabText()
    {
        QLabel label;
        showLabText(&label,
            "Go **on** & use `a < b`.\n\n- one\n- two\n\n<h1>red</h1> [words](https://lab.example/a) "
            "[bad](javascript:1) ![picture](/etc/hostname)");
        QTextDocument document;
        document.setHtml(label.text());
        const auto text = document.toPlainText();
        for (const char* piece : {"Go on & use a < b.", "<h1>red</h1>", "words (https://lab.example/a)",
                 "bad (javascript:1)", "[/etc/hostname]"})
            QVERIFY2(text.contains(QString::fromUtf8(piece)), qPrintable(text));
        QVERIFY2(!label.text().contains(QStringLiteral("<img")) && !label.text().contains(QStringLiteral("href")),
            qPrintable(label.text()));
        QVERIFY2(label.text().contains(QStringLiteral("<b>on</b>")), qPrintable(label.text()));
    }

    void sanitizesCardsAndMessageBoxes()
    {
        installPlainTextDefault();
        Card card;
        card.key = card.title = card.subtitle = card.chip = card.code = card.note = untrustedText;
        card.rows = {CardRow{CardRow::Mark::Done, untrustedText, untrustedText}};
        CardWidget widget;
        widget.show(card);
        widget.QWidget::show();
        QMessageBox box(QMessageBox::Warning, QStringLiteral("HA Lab"), sanitizeText(untrustedText));
        box.show();
        for (QWidget* top : {static_cast<QWidget*>(&widget), static_cast<QWidget*>(&box)}) {
            const auto found = findUnsafeText(*top);
            QVERIFY2(found.isEmpty(), qPrintable(found));
        }
        QCOMPARE(sanitizeLabel(QStringLiteral("a & b")), QStringLiteral("a && b"));
    }

    void sanitizesLabConsentDialog()
    {
        const auto text = untrustedText.toStdString();
        LabInfo lab;
        lab.title = sanitizeLine(untrustedText);
        lab.folder = untrustedText;
        const LabConsentDialog dialog(lab,
            {.nodes = {text},
                .ports = {text},
                .files = {text},
                .externalAddresses = {text},
                .requiredReach = Reach::All});
        const auto found = findUnsafeText(dialog);
        QVERIFY2(found.isEmpty(), qPrintable(found));
    }

    void sanitizesQueryResults()
    {
        QueryAnswer result;
        result.labelNames = {QStringLiteral("job")};
        result.series = {{.name = {},
            .labels = {{QStringLiteral("job"), untrustedText}},
            .text = untrustedText,
            .points = {{0, 1}},
            .values = {}}};
        AnswerModel model;
        model.show(std::make_shared<const QueryAnswer>(result), zeroTime);
        for (const bool columns : {false, true}) {
            model.setLabelColumns(columns);
            for (const int role : {int(Qt::DisplayRole), int(Qt::ToolTipRole), int(Qt::AccessibleTextRole)})
                QCOMPARE(test::findControlCharacter(model.index(0, 0).data(role).toString()), QString());
        }
        QVERIFY(model.asText().contains(QChar(0x202e))); // copying gives the raw value
    }

    void sanitizesMainWindow()
    {
        const UntrustedLab untrustedLab;
        LabWindow lab({1440, 900}, untrustedLab.labsFolder());
        Student student(lab.window());
        lab.picture(QStringLiteral("foreign-home"));
        verifyNoUnsafeText(lab, "home");
        lab.open(QStringLiteral("foreign"));
        QVERIFY2(student.reaches(QStringLiteral("tell")), student.story());
        verifyNoUnsafeText(lab, "first step");
        lab.window().controller().solveStep();
        QVERIFY2(student.reaches(QStringLiteral("ask")), student.story());
        lab.page().select(QStringLiteral("am-1"));
        auto* tabs = lab.page().inspector()->tabs();
        for (const char* page : {"groups", "alerts", "silences", "sent", "nflog", "log", "config"}) {
            tabs->setCurrent(QString::fromLatin1(page));
            lab.picture(QStringLiteral("foreign-") + QString::fromLatin1(page));
            verifyNoUnsafeText(lab, page);
        }
        lab.page().panes()->showPage(QStringLiteral("events"));
        const auto* tip = showEventTooltip(lab, QStringLiteral("silence.created"));
        QVERIFY2(tip, "no tooltip came");
        QCOMPARE(tip->textFormat(), Qt::PlainText);
        QVERIFY2(tip->text().contains(sanitizedUntrustedText), qPrintable(tip->text()));
        QVERIFY2(test::findControlCharacter(tip->text()).isEmpty(), qPrintable(tip->text()));
        QCOMPARE(tip->text().count(u'\n'), 1); // only our own, between the message and the fields
    }

private:
    static QString runHalab(const QStringList& arguments, int expectedExitCode)
    {
        QProcess program;
        program.start(qEnvironmentVariable("HALAB_BIN_DIR") + QStringLiteral("/halab"), arguments);
        program.waitForFinished(test::waitTimeoutMs);
        const auto out = QString::fromUtf8(program.readAllStandardOutput()),
                   err = QString::fromUtf8(program.readAllStandardError());
        [&] {
            QVERIFY2(program.exitStatus() == QProcess::NormalExit && program.exitCode() == expectedExitCode,
                qPrintable(out + err));
        }();
        return out + err;
    }

    /// Searches `top` and its descendants for unsanitized text, and describes the first case. It looks for control
    /// characters, and for "<h1>red" or "<img" in a label that may render HTML. Returns an empty string if nothing is
    /// found.
    static QString findUnsafeText(const QWidget& top)
    {
        auto widgets = top.findChildren<QWidget*>();
        widgets << const_cast<QWidget*>(&top);
        for (const auto* widget : widgets) {
            const auto* label = qobject_cast<const QLabel*>(widget);
            const auto* button = qobject_cast<const QAbstractButton*>(widget);
            const auto* page = qobject_cast<const QPlainTextEdit*>(widget);
            const bool isRich = label && label->textFormat() != Qt::PlainText;
            if (isRich &&
                (label->text().contains(QStringLiteral("<h1>red")) || label->text().contains(QStringLiteral("<img"))))
                return QStringLiteral("markup in ") + label->text();
            for (const auto& text : {label ? label->text() : QString(), button ? button->text() : QString(),
                     page ? page->toPlainText() : QString(), widget->toolTip(), widget->accessibleName(),
                     widget->accessibleDescription(), widget->windowTitle()})
                if (const auto found = test::findControlCharacter(text); !found.isEmpty())
                    return QString::fromLatin1(widget->metaObject()->className()) + u' ' + widget->objectName() + u' ' +
                        found;
            if (const auto* view = qobject_cast<const QAbstractItemView*>(widget); view && view->model())
                for (int row = 0; row < view->model()->rowCount(); ++row)
                    for (int column = 0; column < view->model()->columnCount(); ++column)
                        for (const int role : {int(Qt::DisplayRole), int(Qt::ToolTipRole), int(Qt::AccessibleTextRole)})
                            if (const auto found =
                                    test::findControlCharacter(view->model()->index(row, column).data(role).toString());
                                !found.isEmpty())
                                return QStringLiteral("a table's ") + found;
        }
        return {};
    }

    static void verifyNoUnsafeText(LabWindow& lab, const char* context)
    {
        const auto found = findUnsafeText(lab.window());
        QVERIFY2(found.isEmpty(), qPrintable(QString::fromLatin1(context) + QStringLiteral(": ") + found));
    }

    /// Hovers over the first event of `kind` in the event table. Returns the tooltip's label, or nullptr if none
    /// appears.
    static const QLabel* showEventTooltip(LabWindow& lab, const QString& kind)
    {
        auto* table = lab.page().events()->findChild<QAbstractItemView*>();
        for (int row = 0; row < table->model()->rowCount(); ++row) {
            QModelIndex index;
            for (int column = 0; column < table->model()->columnCount(); ++column)
                if (table->model()->index(row, column).data().toString() == kind)
                    index = table->model()->index(row, column);
            if (!index.isValid())
                continue;
            table->scrollTo(index);
            const auto position = table->visualRect(index).center();
            QHelpEvent event(QEvent::ToolTip, position, table->viewport()->mapToGlobal(position));
            QApplication::sendEvent(table->viewport(), &event);
            for (auto* top : QApplication::topLevelWidgets())
                if (top->inherits("QTipLabel") && top->isVisible()) {
                    test::saveScreenshot(*top, QStringLiteral("foreign-tooltip"));
                    return qobject_cast<QLabel*>(top);
                }
        }
        return nullptr;
    }
};

HALAB_TEST(UntrustedTextTest, "foreign_texts")
#include "foreign_texts_test.moc"
