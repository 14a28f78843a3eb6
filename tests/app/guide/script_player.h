#pragma once

// Executes script commands in the real window, by mouse and keyboard. After each command it reports the new text that a
// student can read in the guide and in the caption strip above the topology view.
//
//     open split-brain          opens this exercise in a new window
//     wait 8                    waits this many lab seconds, or until the lab pauses
//     until cut                 waits until this step has begun
//     stop app-1                uses the node's menu: Stop, Kill, Pause, Resume, Restart, Reload or Start
//     cut alertmanager-1 alertmanager-2      uses the link's menu: Cut or Restore
//     drain worker-a            chooses an item of the machine's menu by its first word
//     page alertmanager-1 silences           clicks the node, then this inspector tab
//     click again               clicks a button, by object name, text or accessible name
//     click Yes #2              clicks the second of several
//     number 2 10               types the numbers into a question's fields, in order
//     silence AppDown           creates a silence on the open page; matchers such as job="ha" also work
//     replace OLD => NEW        edits the open file; a backslash followed by n is a line break
//     flag --name value         sets a flag of the node whose configuration is open
//     file saveSilences /tmp/mine.json       clicks a button that opens a file dialog, and enters the path
//     chart up 1h               charts an expression over this range on the open Expression page
//     do {skew: {node: app, by: 1h}}         injects a fault that needs a value, written as in lab.yaml
//     text                      prints the open file
//     picture NAME              saves a screenshot; `pictures` saves light and dark at 1440×900 and 1366×768

#include "app/lab_window.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/inspector/configuration/flag_list.h"
#include "gui/inspector/query/query_page.h"
#include "gui/workspace/panes/caption_strip.h"
#include "lab/loading/loading.h"

#include <QAbstractButton>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QTextDocumentFragment>
#include <QTextStream>

#include <algorithm>
#include <memory>
#include <utility>

namespace halab::test {

class ScriptPlayer {
public:
    /// Executes one command and returns its transcript. A failure appears there as a "!!" line and does not end the
    /// script.
    QString play(const QString& line)
    {
        const auto verb = line.section(u' ', 0, 0), rest = line.section(u' ', 1).trimmed();
        m_transcript = QStringLiteral("\n> %1\n").arg(line);
        if (verb == u"open")
            open(rest);
        else if (!m_student)
            reportError(QStringLiteral("no exercise is open"));
        else
            perform(verb, rest);
        if (m_student && waitForIdle()) {
            reportNewTexts();
        }
        return std::exchange(m_transcript, {});
    }

    /// Like play(), but lab time stands still between two calls. Also lists the guide's buttons.
    QString playAndFreeze(const QString& line)
    {
        if (std::exchange(m_isFrozen, false))
            m_lab->window().controller().setPaused(false);
        auto transcript = play(line);
        if (!m_lab)
            return transcript;
        for (const auto* button : m_lab->page().guide()->findChildren<QAbstractButton*>())
            if (button->isVisible() && button->isEnabled())
                transcript +=
                    QStringLiteral(" [%1]").arg(button->text().isEmpty() ? button->accessibleName() : button->text());
        m_isFrozen = !m_lab->window().controller().isPaused();
        if (m_isFrozen)
            m_lab->window().controller().setPaused(true);
        return transcript + u'\n';
    }

private:
    void reportError(const QString& text) { m_transcript += QStringLiteral("  !! %1\n").arg(text); }

    void open(const QString& lab)
    {
        m_student.reset();
        m_lab.reset();
        m_previousTexts.clear();
        QSettings().clear();
        QSettings().setValue(QStringLiteral("labPauses"), true);
        QSettings().setValue(QStringLiteral("details"), false);
        m_lab = std::make_unique<LabWindow>();
        m_student = std::make_unique<Student>(m_lab->window());
        m_lab->open(lab);
        if (!m_student->waitFor([&] { return !m_student->step().isEmpty(); }))
            reportError(QString::fromUtf8(m_student->story()));
    }

    void perform(const QString& verb, const QString& rest)
    {
        const auto arguments = rest.split(u' ', Qt::SkipEmptyParts);
        if (verb == u"wait")
            wait([] { return false; }, std::chrono::milliseconds{qint64(rest.toDouble() * 1000)});
        else if (verb == u"until")
            wait([&] { return m_student->step() == rest; }, std::chrono::minutes{5});
        else if (verb == u"page" && arguments.size() == 2)
            showPage(arguments[0], arguments[1]);
        else if (verb == u"click")
            click(rest);
        else if (verb == u"number")
            enterNumbers(arguments);
        else if (verb == u"silence")
            createSilence(rest);
        else if (verb == u"replace")
            replaceInEditor(rest.section(QStringLiteral(" => "), 0, 0), rest.section(QStringLiteral(" => "), 1));
        else if (verb == u"flag" && arguments.size() == 2)
            setFlag(arguments[0], arguments[1]);
        else if (verb == u"file" && arguments.size() == 2)
            chooseFile(arguments[0], arguments[1]);
        else if (verb == u"chart" && arguments.size() >= 2)
            drawChart(rest.section(u' ', 0, -2), arguments.last());
        else if (verb == u"do")
            performAction(rest);
        else if (verb == u"text")
            m_transcript += configuration().editor()->text();
        else if (verb == u"pictures")
            saveScreenshots(rest);
        else if (verb == u"picture")
            m_lab->picture(rest);
        else if (arguments.size() == 2)
            chooseFromLinkMenu(arguments[0], arguments[1], capitalized(verb));
        else
            chooseFromNodeMenu(rest, capitalized(verb));
    }

    void performAction(const QString& text)
    {
        halab::lab::Reading reading("script");
        std::vector<halab::lab::Action> actions;
        if (const auto list = yaml::load("[" + text.toStdString() + "]", "script"))
            halab::lab::loading::actions(*list, actions, reading);
        if (actions.empty() || !reading.complaints.empty())
            return reportError(QStringLiteral("this is no action"));
        m_lab->window().controller().perform(actions.front().command);
    }

    static QString capitalized(const QString& word) { return word.left(1).toUpper() + word.mid(1); }

    /// Runs the lab until `done` returns true, `limit` of lab time passes, or the lab pauses or finishes.
    void wait(const std::function<bool()>& done, Duration limit)
    {
        constexpr double fast = 20;
        auto& controller = m_lab->window().controller();
        const auto now = [&] { return m_student->snapshot() ? m_student->snapshot()->now : zeroTime; };
        const auto end = now() + limit;
        if (limit > std::chrono::seconds{5}) // a short wait would overshoot at high speed
            controller.setSpeed(fast);
        const auto isOver = [&] {
            return done() || controller.isPaused() || m_student->step() == u"finished" || now() >= end;
        };
        if (!m_student->waitFor(isOver))
            reportError(QStringLiteral("time does not pass"));
        if (controller.options().speed != 1)
            controller.setSpeed(1);
    }

    /// Waits until the views have caught up with the lab. Returns false if the lab does not become available.
    bool waitForIdle()
    {
        const auto& controller = m_lab->window().controller();
        m_student->hearsFromLab();
        // lets animations finish
        m_student->waitFor([&] { return !controller.hasDelayedUpdates() || controller.isPaused(); });
        const auto isReady = [&] { return m_student->snapshot() && !m_student->snapshot()->guide.isCatchingUp(); };
        if (m_student->waitFor(isReady)) // a step may be restarting
            return true;
        reportError(QStringLiteral("the lab does not come back"));
        return false;
    }

    void clickMenuItem(QMenu& menu, const QString& verb)
    {
        for (auto* action : menu.actions()) {
            const bool matches = action->objectName() == verb ||
                action->text().remove(u'&').section(QRegularExpression(QStringLiteral("\\s")), 0, 0) == verb;
            if (matches && action->isEnabled())
                return QTest::mouseClick(&menu, Qt::LeftButton, {}, menu.actionGeometry(action).center());
        }
        menu.close();
        reportError(verb + QStringLiteral(" is not in the menu"));
    }

    void chooseFromMenuAt(const QPoint& at, const QString& verb)
    {
        auto* topology = m_lab->page().topology();
        QTest::mouseMove(topology, at); // a menu ignores clicks unless the mouse has moved since it opened
        QContextMenuEvent event(QContextMenuEvent::Mouse, at, topology->mapToGlobal(at));
        QApplication::sendEvent(topology, &event);
        waitForStableLayout();
        if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget()))
            clickMenuItem(*menu, verb);
        else
            reportError(QStringLiteral("there is no menu"));
    }

    void chooseFromNodeMenu(const QString& node, const QString& verb)
    {
        const auto* topology = m_lab->page().topology();
        auto card = topology->cardRect(node);
        const auto frames = halab::lab::picture::planDiagram(*m_student->snapshot()).frames;
        for (std::size_t i = 0; i < frames.size(); ++i)
            if (card.isEmpty() && frames[i].name == node.toStdString())
                card = topology->frameTitleRect(i);
        if (card.isEmpty())
            return reportError(node + QStringLiteral(" is not in the picture"));
        chooseFromMenuAt(card.center().toPoint(), verb);
    }

    void chooseFromLinkMenu(const QString& firstNode, const QString& secondNode, const QString& verb)
    {
        const auto* topology = m_lab->page().topology();
        const auto snapshot = m_student->snapshot();
        const auto link = std::ranges::find_if(snapshot->links, [&](const halab::lab::LinkView& view) {
            const QStringList ends{QString::fromStdString(view.from), QString::fromStdString(view.to)};
            return ends.contains(firstNode) && ends.contains(secondNode);
        });
        if (link == snapshot->links.end())
            return reportError(QStringLiteral("there is no such link"));
        chooseFromMenuAt(topology->linkPath(*link).pointAtPercent(0.5).toPoint(), verb);
    }

    void showPage(const QString& node, const QString& page)
    {
        auto* inspector = m_lab->page().inspector();
        if (!inspector->isVisible() || inspector->node() != node)
            m_student->clickNode(node);
        auto* tabs = inspector->tabs();
        m_student->rest();
        if (!inspector->isVisible() || !tabs->button(page))
            return reportError(QStringLiteral("there is no such page"));
        m_student->clickInspectorTab(page);
    }

    void press(QAbstractButton* button)
    {
        if (!button || !button->isVisible())
            return reportError(QStringLiteral("it is not there"));
        if (!button->isEnabled())
            return reportError(QStringLiteral("it is grey: ") + button->toolTip());
        m_student->click(button);
    }

    /// Clicks the visible button whose object name, accessible name or text is `name`. If there is no such button yet,
    /// waits for pending animations and searches again.
    void click(const QString& selector)
    {
        const auto name = selector.section(QStringLiteral(" #"), 0, 0);
        QAbstractButton* found = nullptr;
        const auto findButton = [&] {
            int ordinal = selector.section(QStringLiteral(" #"), 1).toInt();
            for (auto* button : m_lab->window().findChildren<QAbstractButton*>()) {
                if (!found && button->isVisible() &&
                    (button->objectName() == name || button->accessibleName() == name ||
                        button->text().remove(u'&') == name) &&
                    --ordinal <= 0)
                    found = button;
            }
            return found != nullptr;
        };
        const auto& controller = m_lab->window().controller();
        if (!findButton() && waitForIdle()) // animations continue while the lab waits for the next step
            m_student->waitFor([&] { return findButton() || !controller.hasDelayedUpdates(); });
        press(found);
    }

    void enterNumbers(const QStringList& numbers)
    {
        auto fields = m_lab->page().guide()->findChildren<QWidget*>(
            QRegularExpression(QStringLiteral("^number:")), Qt::FindChildrenRecursively);
        fields.removeIf(
            [](const QWidget* field) { return !field->isVisible() || qobject_cast<const QAbstractButton*>(field); });
        if (fields.size() < numbers.size())
            return reportError(QStringLiteral("there are %1 fields").arg(fields.size()));
        m_student->comeBack();
        fields.front()->setFocus(Qt::TabFocusReason);
        for (const auto& number : numbers) { // Enter moves to the next field, and submits in the last one
            m_student->key(Qt::Key_A, Qt::ControlModifier);
            m_student->type(number);
            m_student->key(Qt::Key_Return);
        }
    }

    void createSilence(const QString& matchers)
    {
        auto* button = m_student->find<QAbstractButton>(QStringLiteral("newSilence"));
        if (!button || !button->isEnabled())
            return reportError(QStringLiteral("there is no “New silence…”"));
        m_student->click(button);
        const QPointer<QDialog> dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
        if (!dialog)
            return reportError(QStringLiteral("there is no dialog"));
        auto* field = dialog->findChild<QLineEdit*>(QStringLiteral("matchers"));
        const bool isName = !matchers.contains(u'=');
        m_transcript += QStringLiteral("  (the form says %1)\n").arg(field->text());
        if (!matchers.isEmpty())
            field->setText(isName ? QStringLiteral("alertname=\"%1\"").arg(matchers) : matchers);
        auto* create = dialog->findChild<QPushButton*>(QStringLiteral("create"));
        const bool isSent = create->isEnabled();
        QTest::mouseClick(create, Qt::LeftButton);
        const auto isClosed = [&] { return !dialog || !dialog->isVisible(); };
        m_student->waitFor([&] { return isClosed() || !isSent || create->isEnabled(); }); // waits for the response
        if (!isClosed()) {
            reportError(QStringLiteral("the dialog stays open"));
            dialog->reject();
        }
        m_student->comeBack();
    }

    void chooseFile(const QString& button, const QString& path)
    {
        click(button);
        auto* name = m_student->find<QLineEdit>(QStringLiteral("fileNameEdit"));
        if (!name)
            return reportError(QStringLiteral("nobody asks for a file"));
        name->setText(path);
        QTest::keyClick(name, Qt::Key_Return);
        m_student->comeBack();
    }

    app::ConfigurationPage& configuration() const { return *m_lab->page().inspector()->configurationPage(); }

    void replaceInEditor(QString old, QString text)
    {
        auto* editor = configuration().editor();
        old.replace(QStringLiteral("\\n"), QStringLiteral("\n"));
        text.replace(QStringLiteral("\\n"), QStringLiteral("\n"));
        const auto at = editor->isVisible() ? editor->text().indexOf(old) : -1;
        if (at < 0)
            return reportError(QStringLiteral("the file has no such text:\n") + editor->text());
        m_student->comeBack();
        editor->setFocus(Qt::MouseFocusReason);
        auto cursor = editor->textCursor();
        cursor.setPosition(int(at));
        cursor.setPosition(int(at + old.size()), QTextCursor::KeepAnchor);
        editor->setTextCursor(cursor);
        editor->insertPlainText(text);
        m_transcript += QStringLiteral("  (the page says: %1)\n").arg(configuration().statusText());
    }

    void setFlag(const QString& name, const QString& value)
    {
        if (!configuration().isVisible())
            return reportError(QStringLiteral("the page Configuration is not open"));
        m_student->comeBack();
        if (!configuration().flags()->isVisible())
            press(configuration().fileTabs()->button(app::ConfigurationPage::flagsTab));
        for (auto* row : configuration().flags()->rows()) {
            if (QStringLiteral("--") + row->flag().name != name)
                continue;
            row->valueField()->setFocus(Qt::TabFocusReason);
            m_student->key(Qt::Key_A, Qt::ControlModifier);
            return m_student->type(value);
        }
        click(QStringLiteral("addFlag"));
        m_student->type(name);
        m_student->key(Qt::Key_Escape); // closes the completion popup
        configuration().flags()->rows().last()->valueField()->setFocus(Qt::TabFocusReason);
        m_student->type(value);
    }

    void saveScreenshots(const QString& name)
    {
        for (const QSize size : {QSize(1440, 900), QSize(1366, 768)}) {
            m_lab->window().resize(size);
            m_lab->pictures(name + QStringLiteral("-%1").arg(size.width()));
        }
    }

    void drawChart(const QString& expression, const QString& range)
    {
        auto* page = m_lab->page().inspector()->queryPage();
        if (!page->isVisible())
            return reportError(QStringLiteral("the page Expression is not open"));
        click(QStringLiteral("tab:chart"));
        page->findChild<QLineEdit*>(QStringLiteral("expressionRange"))->setText(range);
        page->ask(expression);
        m_student->waitFor([&] { return !page->isRunning(); });
    }

    /// Returns the texts of the guide, the caption and the message bar, from top to bottom.
    QStringList visibleTexts() const
    {
        QList<std::pair<int, QString>> lines;
        const auto add = [&](const QWidget* widget, const QString& text) {
            const auto plain = QTextDocumentFragment::fromHtml(text).toPlainText().simplified();
            if (widget->isVisible() && !plain.isEmpty())
                lines.append({widget->mapTo(&m_lab->window(), QPoint()).y(), plain});
        };
        for (const auto* label : m_lab->page().guide()->findChildren<QLabel*>())
            add(label, label->text());
        for (const char* name : {"sentence", "message"}) {
            if (const auto* label = m_student->find<QLabel>(QString::fromLatin1(name)))
                add(label, QStringLiteral("[%1] ").arg(QString::fromLatin1(name)) + label->text());
        }
        std::ranges::stable_sort(lines, {}, &std::pair<int, QString>::first);
        QStringList out;
        for (const auto& line : std::as_const(lines))
            out << line.second;
        return out;
    }

    /// Appends the step, score and time to the transcript, followed by the texts that were not visible before.
    void reportNewTexts()
    {
        const auto snapshot = m_student->snapshot();
        const auto texts = visibleTexts();
        m_transcript +=
            QStringLiteral("  %1, %2 of %3 points, %4 s%5\n")
                .arg(m_student->step())
                .arg(snapshot->guide.score)
                .arg(snapshot->guide.scoreMax)
                .arg(double((snapshot->now - snapshot->startedAt).count()) / 1e9, 0, 'f', 1)
                .arg(m_lab->window().controller().isPaused() ? QStringLiteral(", time stands still") : QString());
        for (const auto& text : texts) {
            if (!m_previousTexts.contains(text))
                m_transcript += QStringLiteral("  | %1\n").arg(text);
        }
        m_previousTexts = texts;
    }

    std::unique_ptr<LabWindow> m_lab;
    std::unique_ptr<Student> m_student;
    QStringList m_previousTexts; ///< texts that were visible after the previous command
    QString m_transcript;
    bool m_isFrozen = false;
};

} // namespace halab::test
