#include "gui/teach/present/notes_view.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/markup.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/present/presenter.h"
#include "gui/views/topology/topology_view.h"

#include <QAccessible>
#include <QApplication>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QStackedWidget>
#include <QTableWidget>
#include <QTime>
#include <QToolButton>

#include <algorithm>
#include <array>

namespace halab::app {

namespace {

constexpr int upcomingRowsMax = 2;

QString formatMinutesAndSeconds(double seconds)
{
    constexpr int minute = 60;
    const int totalSeconds = int(seconds);
    return QStringLiteral("%1:%2").arg(totalSeconds / minute).arg(totalSeconds % minute, 2, 10, QLatin1Char('0'));
}

/// Returns one line per choice, such as "A  Prometheus sent it: 3".
QStringList formatChoiceLines(const PresentedQuestion& question)
{
    QStringList lines;
    for (int i = 0; i < question.choices.size(); ++i) {
        const auto& choice = question.choices[i];
        const auto text =
            question.isNumber ? question.displayText(choice) : QChar(u'A' + i) + QStringLiteral("  ") + choice.text;
        lines << (question.hasVotes ? text + QStringLiteral(": %1").arg(choice.votes) : text);
    }
    return lines;
}

} // namespace

void NotesView::setProjectorContent(const std::optional<ProjectorContent>& content)
{
    const auto index = content ? m_contentChoices.indexOf(*content) : qsizetype(-1);
    const QSignalBlocker blocker(m_contentSelector);
    m_contentSelector->setCurrentIndex(int(index) + 1);
}

void NotesView::setCovering(bool isCovering)
{
    m_endButton->setText(isCovering ? tr("Back to the projector") : tr("End presentation"));
    m_projectorStateLabel->setText(isCovering ? tr("behind this window") : tr("shown"));
}

void NotesView::setStatus(const QString& text) { m_status->setText(text); }

void NotesView::finishEditing()
{
    if (m_pages->currentWidget() == m_editor)
        setEditing(false);
}

void NotesView::showTopology()
{
    const auto snapshot = m_presenter.snapshot();
    if (!snapshot)
        return m_topology->clear();
    // height in characters, below which unscaled cards would overlap
    constexpr qreal fullSizeHeight = 23, scaleMin = 0.65;
    m_topology->setScale(std::clamp(m_topology->height() / (fullSizeHeight * Theme::letter()), scaleMin, 1.0));
    m_topology->showSnapshot(snapshot);
    m_topology->showMessages(m_presenter.messages());
    fillContentSelector();
}

void NotesView::fillContentSelector()
{
    const auto live = m_presenter.liveSnapshot();
    const auto choices = live ? projectorContentChoices(*live) : QList<ProjectorContent>();
    if (choices == m_contentChoices)
        return;
    const QSignalBlocker blocker(m_contentSelector);
    m_contentChoices = choices;
    m_contentSelector->clear();
    m_contentSelector->addItem(tr("What belongs to the moment"));
    for (const auto& content : choices)
        m_contentSelector->addItem(projectorContentTitle(content));
}

void NotesView::showMoment()
{
    const auto& lesson = m_presenter.lesson();
    const auto* moment = m_presenter.moments().shown();
    m_title->setText(lesson.title);
    if (lesson.id != m_notesLabId) {
        finishEditing(); // the edits belong to the previous lab
        m_notesLabId = lesson.id;
        m_notes = LessonNotes::load(lesson.folder, lesson.id);
        fillStepMenu();
    }
    const auto sentence = moment ? moment->text : tr("The cluster is starting…");
    if (sentence != m_sentence->text()) {
        m_sentence->setText(sentence);
        m_sentence->setAccessibleName(
            (QStringList(sentence) + formatChoiceLines(moment ? moment->question : PresentedQuestion()))
                .join(QStringLiteral("; ")));
        QAccessibleEvent alert(m_sentence, QAccessible::Alert); // announced once, and only by this window
        QAccessible::updateAccessibility(&alert);
    }
    m_blackScreenButton->setText(m_presenter.isBlack() ? tr("Show again") : tr("Black screen"));
    m_next->setText(m_presenter.isBlack() ? tr("Show again") : tr("Next moment"));
    showMomentList();
    showNotes();
}

void NotesView::showMomentList()
{
    const auto& moments = m_presenter.moments();
    const auto* shown = moments.shown();
    const auto live = m_presenter.liveSnapshot();
    m_momentList->setRowCount(0);
    if (!shown || !live)
        return m_positionLabel->clear();
    const auto& colors = Theme::instance().colors();
    const auto addRow = [&](const QString& when, Symbol symbol, const QColor& color, const QString& text,
                            bool isShown) {
        const int row = m_momentList->rowCount();
        m_momentList->insertRow(row);
        const std::array cells{new QTableWidgetItem(when), new QTableWidgetItem(text)};
        cells[0]->setFont(Theme::mono(0.95));
        cells[0]->setForeground(colors.muted);
        cells[1]->setIcon(symbolIcon(symbol, color));
        cells[1]->setFont(Theme::font(1.05, isShown ? QFont::DemiBold : QFont::Normal));
        cells[1]->setForeground(isShown ? colors.text : colors.muted);
        cells[1]->setToolTip(text);
        for (int column = 0; column < int(cells.size()); ++column)
            m_momentList->setItem(row, column, cells[std::size_t(column)]);
        if (isShown)
            m_momentList->selectRow(row);
        return cells[0];
    };
    for (int i = 0; i < moments.all().size(); ++i) {
        const auto& moment = moments.all()[i];
        if (moment.step != shown->step)
            continue;
        const bool isShown = i == moments.shownIndex();
        const auto when =
            moment.snapshot ? labTime(moment.snapshot->now, moment.snapshot->startedAt) : QStringLiteral("–");
        const bool isAhead = i > moments.shownIndex();
        const auto symbol = isShown ? Symbol::Play : isAhead ? Symbol::Circle : Symbol::Check;
        const auto& color = isShown ? colors.accent : isAhead ? colors.muted : colors.ok;
        auto* cell = addRow(when, symbol, color, moment.text, isShown);
        cell->setData(Qt::UserRole, i);
    }
    const auto listedCount =
        std::ranges::count(moments.all().mid(moments.shownIndex() + 1), shown->step, &LessonMoment::step);
    const auto upcoming = m_presenter.upcomingTexts().mid(listedCount, upcomingRowsMax);
    for (int i = 0; i < upcoming.size(); ++i)
        addRow(i == 0 ? tr("next") : tr("then"), Symbol::Circle, colors.muted, upcoming[i], false);
    m_momentList->scrollToItem(m_momentList->currentItem());
    const auto& steps = live->guide.steps;
    if (shown->step < int(steps.size()))
        m_positionLabel->setText(tr("%1   step %2 of %3, moment %4")
                                     .arg(sanitizeLine(steps[std::size_t(shown->step)].title))
                                     .arg(shown->step + 1)
                                     .arg(steps.size())
                                     .arg(moments.numberInStep()));
}

QString NotesView::defaultNotes() const
{
    const auto* moment = m_presenter.moments().shown();
    const auto live = m_presenter.liveSnapshot();
    if (!moment || !live || moment->step >= int(live->guide.steps.size()))
        return {};
    const auto& step = live->guide.steps[std::size_t(moment->step)];
    QString text = moment->details.isEmpty() ? QString() : moment->details + QStringLiteral("\n\n");
    for (const auto& choice : formatChoiceLines(moment->question))
        text += choice + QStringLiteral("\n\n");
    text += sanitizeText(step.text);
    if (moment->kind == LessonMoment::Kind::Question)
        for (const auto& hint : step.hints)
            text += QStringLiteral("\n\n**") + tr("A hint") + QStringLiteral("** ") + sanitizeText(hint.text);
    return text;
}

void NotesView::showNotes()
{
    const auto* moment = m_presenter.moments().shown();
    const auto key = moment ? moment->key : QString();
    if (key != m_editedKey)
        finishEditing();
    m_edit->setEnabled(moment != nullptr);
    const auto note = m_notes.noteFor(key);
    showLabText(m_notesLabel, (note.isEmpty() ? defaultNotes() : note).toStdString());
    m_nextMomentLabel->setText(nextMomentText());
}

QString NotesView::nextMomentText() const
{
    const auto* moment = m_presenter.moments().shown();
    const auto upcoming = m_presenter.upcomingTexts();
    if (!upcoming.isEmpty())
        return upcoming.first();
    if (m_presenter.isOver())
        return tr("This is the last moment. Esc ends the presentation.");
    if (moment && moment->kind == LessonMoment::Kind::Question)
        return tr("The answer");
    return tr("The lab goes on with this step until something happens");
}

void NotesView::setEditing(bool on)
{
    if (on) {
        const auto* moment = m_presenter.moments().shown();
        if (!moment)
            return;
        m_editedKey = moment->key;
        m_editor->setPlainText(m_notes.noteFor(m_editedKey));
        m_pages->setCurrentWidget(m_editor);
        m_editor->setFocus();
    } else {
        m_pages->setCurrentIndex(0);
        if (const auto written = m_notes.write(m_editedKey, m_editor->toPlainText()); !written)
            showMessageBox(this, tr("Could not save the notes: %1").arg(sanitizeText(written.error().toString())));
        m_editedKey.clear();
        m_next->setFocus();
        showNotes();
    }
    m_edit->setText(on ? tr("Done") : tr("Edit"));
}

void NotesView::zoomNotes(int steps)
{
    constexpr qreal step = 0.15, scaleMin = 1, scaleMax = 2.5;
    m_notesScale = std::clamp(m_notesScale + steps * step, scaleMin, scaleMax);
    applyTheme();
}

/// Updates the clock and the lesson's elapsed time. If the lesson exceeds its planned duration, the elapsed time turns
/// amber, but no alarm sounds.
void NotesView::showTime()
{
    constexpr double minute = 60;
    const double elapsed = m_presenter.elapsedSeconds(), planned = m_presenter.lesson().minutes * minute;
    m_clock->setText(QTime::currentTime().toString(QStringLiteral("HH:mm")));
    m_timeBar->setVisible(planned > 0);
    m_timeBar->set(
        planned > 0 ? elapsed / planned : 0, elapsed > planned ? QStringLiteral("pending") : QStringLiteral("accent"));
    m_elapsedLabel->setText(planned > 0
            ? tr("%1 of %2 min").arg(formatMinutesAndSeconds(elapsed)).arg(m_presenter.lesson().minutes)
            : formatMinutesAndSeconds(elapsed));
    setLook(
        m_elapsedLabel, "role", planned > 0 && elapsed > planned ? QStringLiteral("pending") : QStringLiteral("title"));
}

void NotesView::fillStepMenu()
{
    auto* menu = m_beginAtButton->menu();
    menu->clear();
    const auto live = m_presenter.liveSnapshot();
    if (!live)
        return m_notesLabId.clear(); // retried once the steps are known
    for (int i = 0; i < int(live->guide.steps.size()); ++i) {
        const auto name =
            QStringLiteral("%1  %2").arg(i + 1).arg(sanitizeLine(live->guide.steps[std::size_t(i)].title));
        menu->addAction(sanitizeLabel(name), this, [this, i] { Q_EMIT stepRequested(i); });
    }
    m_beginAtButton->setVisible(!menu->isEmpty());
}

void NotesView::keyPressEvent(QKeyEvent* event)
{
    if (m_pages->currentWidget() == m_editor) {
        if (event->key() == Qt::Key_Escape)
            return setEditing(false);
        return QWidget::keyPressEvent(event);
    }
    if (!m_presenter.handleKey(*event))
        QWidget::keyPressEvent(event);
}

bool NotesView::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::KeyPress)
        return QWidget::eventFilter(watched, event);
    const auto& key = static_cast<const QKeyEvent&>(*event);
    return key.key() != Qt::Key_Space && m_presenter.handleKey(key);
}

void NotesView::closeEvent(QCloseEvent* event)
{
    event->ignore();
    Q_EMIT m_presenter.endRequested();
}

void NotesView::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    constexpr int twoColumnsWidthMin = 70; // in characters
    m_columns->setDirection(
        width() >= twoColumnsWidthMin * Theme::letter() ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

void NotesView::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_back->setIcon(symbolIcon(Symbol::Back, colors.text));
    m_replayButton->setIcon(symbolIcon(Symbol::Reset, colors.text));
    m_notesLabel->setFont(Theme::font(m_notesScale));
    m_editor->setFont(Theme::font(m_notesScale));
    m_nextMomentLabel->setFont(Theme::font(m_notesScale));
    showMomentList();
    showNotes();
}

} // namespace halab::app
