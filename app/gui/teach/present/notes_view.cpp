#include "gui/teach/present/notes_view.h"

#include "base/clock_text.h"
#include "common/lab_time.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/present/caption_panel.h"
#include "gui/teach/present/presenter.h"
#include "gui/teach/present/scene_view.h"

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

QString formatMinutesAndSeconds(double seconds)
{
    return QString::fromStdString(formatClock(std::chrono::duration<double>(seconds)));
}

/// Returns one line per choice, such as "A  Prometheus sent it: 3".
QStringList formatChoiceLines(const SceneTexts& texts)
{
    QStringList lines;
    for (const auto& choice : texts.choices) {
        const auto text = choice.letter.isEmpty() ? choice.text : choice.letter + QStringLiteral("  ") + choice.text;
        lines << (choice.votes < 0 ? text : text + QStringLiteral(": %1").arg(choice.votes));
    }
    return lines;
}

/// Returns the key under which the teacher's own notes for this scene are stored.
QString ownNoteKeyOf(const SceneFrame* frame)
{
    return frame && !frame->scene.noteKeys.empty() ? QString::fromStdString(frame->scene.noteKeys.back()) : QString();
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
    m_privacyLabel->setText(
        isCovering ? tr("one screen: the audience sees these notes") : tr("notes that only you see"));
    setLook(m_privacyLabel, "role", isCovering ? QStringLiteral("pending") : QStringLiteral("muted"));
}

void NotesView::setStatus(const QString& text) { m_status->setText(text); }

void NotesView::finishEditing()
{
    if (m_pages->currentWidget() == m_editor)
        setEditing(false);
}

void NotesView::showPreview()
{
    if (isVisible())
        m_preview->showFrame(m_presenter.visibleFrame());
    fillContentSelector();
}

void NotesView::showEvent(QShowEvent* /*event*/) { showPreview(); }

void NotesView::fillContentSelector()
{
    const auto live = m_presenter.liveSnapshot();
    const auto choices = live ? projectorContentChoices(*live) : QList<ProjectorContent>();
    if (choices == m_contentChoices)
        return;
    const QSignalBlocker blocker(m_contentSelector);
    m_contentChoices = choices;
    m_contentSelector->clear();
    m_contentSelector->addItem(tr("What belongs to the scene"));
    for (const auto& content : choices)
        m_contentSelector->addItem(projectorContentTitle(content));
}

void NotesView::showScene()
{
    const auto& lesson = m_presenter.lesson();
    m_title->setText(lesson.title);
    if (lesson.id != m_notesLabId) {
        finishEditing(); // the edits belong to the previous lab
        m_notesLabId = lesson.id;
        m_notes = LessonNotes::load(lesson);
        fillStepMenu();
    }
    const auto texts = sceneTextsOf(m_presenter.shown() ? *m_presenter.shown() : m_presenter.visibleFrame());
    auto parts = QStringList{texts.lead, texts.caption, texts.details};
    parts.removeAll(QString());
    const auto sentence = parts.join(u' ');
    const auto spoken = (QStringList(sentence) + formatChoiceLines(texts)).join(QStringLiteral("; "));
    if (spoken != m_sentence->accessibleName()) {
        m_sentence->setText(sentence);
        m_sentence->setAccessibleName(spoken);
        QAccessibleEvent alert(m_sentence, QAccessible::Alert); // announced once, and only by this window
        QAccessible::updateAccessibility(&alert);
    }
    m_blackScreenButton->setText(m_presenter.isBlack() ? tr("Show again") : tr("Black screen"));
    m_next->setText(m_presenter.isBlack() ? tr("Show again") : tr("Next scene"));
    showSceneList();
    showNotes();
}

void NotesView::showSceneList()
{
    const auto& frames = m_presenter.frames();
    const auto* shown = m_presenter.shown();
    const auto live = m_presenter.liveSnapshot();
    m_sceneList->setRowCount(0);
    if (!shown || !live)
        return m_positionLabel->clear();
    const auto& colors = Theme::instance().colors();
    const auto addRow = [&](const QString& when, Symbol symbol, const QColor& color, const QString& text,
                            bool isShown) {
        const int row = m_sceneList->rowCount();
        m_sceneList->insertRow(row);
        const std::array cells{new QTableWidgetItem(when), new QTableWidgetItem(text)};
        cells[0]->setFont(Theme::mono(0.95));
        cells[0]->setForeground(colors.muted);
        cells[1]->setIcon(symbolIcon(symbol, color));
        cells[1]->setFont(Theme::font(1.05, isShown ? QFont::DemiBold : QFont::Normal));
        cells[1]->setForeground(isShown ? colors.text : colors.muted);
        cells[1]->setToolTip(text);
        for (int column = 0; column < int(cells.size()); ++column)
            m_sceneList->setItem(row, column, cells[std::size_t(column)]);
        if (isShown)
            m_sceneList->selectRow(row);
        return cells[0];
    };
    const int step = shown->scene.step;
    for (int i = 0; i < frames.size(); ++i) {
        const auto& frame = frames[i];
        if (frame.scene.step != step)
            continue;
        const bool isShown = i == m_presenter.shownIndex(), isAhead = i > m_presenter.shownIndex();
        const auto symbol = isShown ? Symbol::Play : isAhead ? Symbol::Circle : Symbol::Check;
        const auto& color = isShown ? colors.accent : isAhead ? colors.muted : colors.ok;
        addRow(labTime(frame.snapshot->now, frame.snapshot->startedAt), symbol, color,
            labTextAsLine(frame.scene.caption), isShown)
            ->setData(Qt::UserRole, i);
    }
    m_sceneList->scrollToItem(m_sceneList->currentItem());
    const auto& steps = live->guide.steps;
    if (step >= 0 && step < int(steps.size()))
        m_positionLabel->setText(tr("Step %1 of %2: %3")
                                     .arg(QString::number(step + 1), QString::number(steps.size()),
                                         sanitizeLine(steps[std::size_t(step)].title)));
}

QString NotesView::defaultNotes() const
{
    const auto* frame = m_presenter.shown();
    if (!frame)
        return {};
    const auto& scene = frame->scene;
    const auto& steps = frame->snapshot->guide.steps;
    QStringList paragraphs{sanitizeText(scene.remark)};
    if (scene.step >= 0 && scene.step < int(steps.size()) && scene.kind != lab::Scene::Kind::Summary) {
        const auto& step = steps[std::size_t(scene.step)];
        paragraphs << sanitizeText(step.text);
        for (const auto& hint : step.hints)
            if (scene.kind == lab::Scene::Kind::Question)
                paragraphs << QStringLiteral("**") + tr("A hint") + QStringLiteral("** ") + sanitizeText(hint.text);
    }
    paragraphs.removeAll(QString());
    return paragraphs.join(QStringLiteral("\n\n"));
}

QStringList NotesView::unplacedNotes() const
{
    const auto* frame = m_presenter.shown();
    const bool isOpening = frame && frame->scene.kind == lab::Scene::Kind::Opening;
    if (!isOpening && !m_presenter.isOver())
        return {};
    auto keys = isOpening ? m_presenter.lesson().noteTitles.keys() : QStringList();
    for (const auto& played : m_presenter.frames())
        for (const auto& key : played.scene.noteKeys)
            keys << QString::fromStdString(key);
    QStringList paragraphs;
    for (const auto& note : m_notes.notesExcept(keys))
        paragraphs << (note.title.isEmpty() ? note.text : QStringLiteral("*%1*\n\n%2").arg(note.title, note.text));
    if (!paragraphs.isEmpty())
        paragraphs.prepend(QStringLiteral("**%1**").arg(
            isOpening ? tr("Notes that match no part of this exercise") : tr("Notes that no scene has shown")));
    return paragraphs;
}

void NotesView::showNotes()
{
    const auto* frame = m_presenter.shown();
    if (ownNoteKeyOf(frame) != m_editedKey)
        finishEditing();
    m_edit->setEnabled(!ownNoteKeyOf(frame).isEmpty());
    auto notes = frame ? m_notes.notesOf(frame->scene) : QStringList();
    if (notes.isEmpty())
        notes << defaultNotes();
    showLabText(m_notesLabel, (notes + unplacedNotes()).join(QStringLiteral("\n\n")).toStdString());
    m_nextSceneLabel->setText(nextSceneText());
}

QString NotesView::nextSceneText() const
{
    const auto* frame = m_presenter.shown();
    if (const auto* upcoming = m_presenter.upcomingScene())
        return labTextAsLine(upcoming->caption);
    if (m_presenter.isOver())
        return tr("This is the last scene. Esc ends the presentation.");
    if (frame && frame->scene.kind == lab::Scene::Kind::Interruption)
        return labTextAsLine(frame->scene.details);
    if (m_presenter.isImprovising())
        return tr("Space skips to the next event. Home returns to the script.");
    if (frame && !frame->scene.nextCaption.empty())
        return labTextAsLine(frame->scene.nextCaption);
    return tr("The lab runs until something happens.");
}

void NotesView::setEditing(bool on)
{
    if (on) {
        m_editedKey = ownNoteKeyOf(m_presenter.shown());
        const auto note = m_notes.noteFor(m_editedKey);
        m_storyboardNote = m_presenter.shown() ? sanitizeText(m_presenter.shown()->scene.notes) : QString();
        m_editor->setPlainText(note.isEmpty() ? m_storyboardNote : note);
        m_pages->setCurrentWidget(m_editor);
        m_editor->setFocus();
    } else {
        m_pages->setCurrentIndex(0);
        const auto text = m_editor->toPlainText();
        if (const auto written = m_notes.write(m_editedKey, text == m_storyboardNote ? QString() : text); !written)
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
    const double elapsed = m_presenter.elapsedSeconds(), planned = m_presenter.plannedMinutes() * minute;
    m_clock->setText(QTime::currentTime().toString(QStringLiteral("HH:mm")));
    m_timeBar->setVisible(planned > 0);
    m_timeBar->set(
        planned > 0 ? elapsed / planned : 0, elapsed > planned ? QStringLiteral("pending") : QStringLiteral("accent"));
    m_elapsedLabel->setText(planned > 0
            ? tr("%1 of %2 min").arg(formatMinutesAndSeconds(elapsed)).arg(m_presenter.plannedMinutes())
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
    m_nextSceneLabel->setFont(Theme::font(m_notesScale));
    showSceneList();
    showNotes();
}

} // namespace halab::app
