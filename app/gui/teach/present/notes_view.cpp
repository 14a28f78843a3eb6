#include "gui/teach/present/notes_view.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/markup.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/shown_text.h"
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

constexpr int comingMax = 2;

QString minutesText(double seconds)
{
    constexpr int minute = 60;
    const int whole = int(seconds);
    return QStringLiteral("%1:%2").arg(whole / minute).arg(whole % minute, 2, 10, QLatin1Char('0'));
}

/// Returns one line per choice, such as "A  Prometheus sent it: 3".
QStringList choicesOf(const AskedQuestion& question)
{
    QStringList lines;
    for (int i = 0; i < question.choices.size(); ++i) {
        const auto& choice = question.choices[i];
        const auto text =
            question.isNumber ? question.shown(choice) : QChar(u'A' + i) + QStringLiteral("  ") + choice.text;
        lines << (question.hasVotes ? text + QStringLiteral(": %1").arg(choice.votes) : text);
    }
    return lines;
}

} // namespace

void NotesView::setPair(const std::optional<Pair>& pair)
{
    const auto place = pair ? m_offered.indexOf(*pair) : qsizetype(-1);
    const QSignalBlocker quiet(m_pairs);
    m_pairs->setCurrentIndex(int(place) + 1);
}

void NotesView::setCovering(bool isCovering)
{
    m_end->setText(isCovering ? tr("Back to the projector") : tr("End presentation"));
    m_shown->setText(isCovering ? tr("behind this window") : tr("shown"));
}

void NotesView::setStatus(const QString& text) { m_status->setText(text); }

void NotesView::keepEdited()
{
    if (m_pages->currentWidget() == m_editor)
        edit(false);
}

void NotesView::showPicture()
{
    const auto snapshot = m_presenter.snapshot();
    if (!snapshot)
        return m_picture->clear();
    constexpr qreal whole = 23, least = 0.65; // height in characters, below which unscaled cards would overlap
    m_picture->setScale(std::clamp(m_picture->height() / (whole * Theme::letter()), least, 1.0));
    m_picture->showSnapshot(snapshot);
    m_picture->showMessages(m_presenter.messages());
    fillPairs();
}

void NotesView::fillPairs()
{
    const auto live = m_presenter.live();
    const auto pairs = live ? pairsOf(*live) : QList<Pair>();
    if (pairs == m_offered)
        return;
    const QSignalBlocker quiet(m_pairs);
    m_offered = pairs;
    m_pairs->clear();
    m_pairs->addItem(tr("What belongs to the moment"));
    for (const auto& pair : pairs)
        m_pairs->addItem(pairTitle(pair));
}

void NotesView::showMoment()
{
    const auto& lesson = m_presenter.lesson();
    const auto* moment = m_presenter.moments().shown();
    m_title->setText(lesson.title);
    if (lesson.id != m_notedLab) {
        keepEdited(); // the edits belong to the previous lab
        m_notedLab = lesson.id;
        m_notes = LessonNotes::load(lesson.folder, lesson.id);
        fillSteps();
    }
    const auto sentence = moment ? moment->text : tr("The cluster is starting…");
    if (sentence != m_sentence->text()) {
        m_sentence->setText(sentence);
        m_sentence->setAccessibleName((QStringList(sentence) + choicesOf(moment ? moment->question : AskedQuestion()))
                                          .join(QStringLiteral("; ")));
        QAccessibleEvent told(m_sentence, QAccessible::Alert); // announced once, and only by this window
        QAccessible::updateAccessibility(&told);
    }
    m_black->setText(m_presenter.isBlack() ? tr("Show again") : tr("Black screen"));
    m_next->setText(m_presenter.isBlack() ? tr("Show again") : tr("Next moment"));
    showList();
    showNotes();
}

void NotesView::showList()
{
    const auto& moments = m_presenter.moments();
    const auto* shown = moments.shown();
    const auto live = m_presenter.live();
    m_list->setRowCount(0);
    if (!shown || !live)
        return m_place->clear();
    const auto& colors = Theme::instance().colors();
    const auto addRow = [&](const QString& when, Symbol symbol, const QColor& color, const QString& text,
                            bool isShown) {
        const int row = m_list->rowCount();
        m_list->insertRow(row);
        const std::array cells{new QTableWidgetItem(when), new QTableWidgetItem(text)};
        cells[0]->setFont(Theme::mono(0.95));
        cells[0]->setForeground(colors.muted);
        cells[1]->setIcon(symbolIcon(symbol, color));
        cells[1]->setFont(Theme::font(1.05, isShown ? QFont::DemiBold : QFont::Normal));
        cells[1]->setForeground(isShown ? colors.text : colors.muted);
        cells[1]->setToolTip(text);
        for (int column = 0; column < int(cells.size()); ++column)
            m_list->setItem(row, column, cells[std::size_t(column)]);
        if (isShown)
            m_list->selectRow(row);
        return cells[0];
    };
    for (int i = 0; i < moments.all().size(); ++i) {
        const auto& moment = moments.all()[i];
        if (moment.step != shown->step)
            continue;
        const bool isShown = i == moments.place();
        const auto when =
            moment.snapshot ? labTime(moment.snapshot->now, moment.snapshot->startedAt) : QStringLiteral("–");
        const bool isAhead = i > moments.place();
        const auto symbol = isShown ? Symbol::Play : isAhead ? Symbol::Circle : Symbol::Check;
        const auto& color = isShown ? colors.accent : isAhead ? colors.muted : colors.ok;
        auto* cell = addRow(when, symbol, color, moment.text, isShown);
        cell->setData(Qt::UserRole, i);
    }
    const auto hasRow = std::ranges::count(moments.all().mid(moments.place() + 1), shown->step, &Moment::step);
    const auto coming = m_presenter.coming().mid(hasRow, comingMax);
    for (int i = 0; i < coming.size(); ++i)
        addRow(i == 0 ? tr("next") : tr("then"), Symbol::Circle, colors.muted, coming[i], false);
    m_list->scrollToItem(m_list->currentItem());
    const auto& steps = live->guide.steps;
    if (shown->step < int(steps.size()))
        m_place->setText(tr("%1   step %2 of %3, moment %4")
                             .arg(shownLine(steps[std::size_t(shown->step)].title))
                             .arg(shown->step + 1)
                             .arg(steps.size())
                             .arg(moments.numberInStep()));
}

QString NotesView::defaultNotes() const
{
    const auto* moment = m_presenter.moments().shown();
    const auto live = m_presenter.live();
    if (!moment || !live || moment->step >= int(live->guide.steps.size()))
        return {};
    const auto& step = live->guide.steps[std::size_t(moment->step)];
    QString text = moment->more.isEmpty() ? QString() : moment->more + QStringLiteral("\n\n");
    for (const auto& choice : choicesOf(moment->question))
        text += choice + QStringLiteral("\n\n");
    text += shownText(step.text);
    if (moment->kind == Moment::Kind::Question)
        for (const auto& hint : step.hints)
            text += QStringLiteral("\n\n**") + tr("A hint") + QStringLiteral("** ") + shownText(hint.text);
    return text;
}

void NotesView::showNotes()
{
    const auto* moment = m_presenter.moments().shown();
    const auto key = moment ? moment->key : QString();
    if (key != m_edited)
        keepEdited();
    m_edit->setEnabled(moment != nullptr);
    const auto own = m_notes.of(key);
    showLabText(m_text, (own.isEmpty() ? defaultNotes() : own).toStdString());
    m_coming->setText(comingText());
}

QString NotesView::comingText() const
{
    const auto* moment = m_presenter.moments().shown();
    const auto coming = m_presenter.coming();
    if (!coming.isEmpty())
        return coming.first();
    if (m_presenter.isOver())
        return tr("This is the last moment. Esc ends the presentation.");
    if (moment && moment->kind == Moment::Kind::Question)
        return tr("The answer");
    return tr("The lab goes on with this step until something happens");
}

void NotesView::edit(bool on)
{
    if (on) {
        const auto* moment = m_presenter.moments().shown();
        if (!moment)
            return;
        m_edited = moment->key;
        m_editor->setPlainText(m_notes.of(m_edited));
        m_pages->setCurrentWidget(m_editor);
        m_editor->setFocus();
    } else {
        m_pages->setCurrentIndex(0);
        if (const auto written = m_notes.write(m_edited, m_editor->toPlainText()); !written)
            tell(this, tr("Could not save the notes: %1").arg(shownText(written.error().toString())));
        m_edited.clear();
        m_next->setFocus();
        showNotes();
    }
    m_edit->setText(on ? tr("Done") : tr("Edit"));
}

void NotesView::enlargeNotes(int by)
{
    constexpr qreal step = 0.15, least = 1, most = 2.5;
    m_notesScale = std::clamp(m_notesScale + by * step, least, most);
    applyTheme();
}

/// Updates the clock and the elapsed time, which turns amber when the planned duration is exceeded. There is no sound.
void NotesView::showTime()
{
    constexpr double minute = 60;
    const double passed = m_presenter.secondsPassed(), whole = m_presenter.lesson().minutes * minute;
    m_clock->setText(QTime::currentTime().toString(QStringLiteral("HH:mm")));
    m_bar->setVisible(whole > 0);
    m_bar->set(whole > 0 ? passed / whole : 0, passed > whole ? QStringLiteral("pending") : QStringLiteral("accent"));
    m_passed->setText(whole > 0 ? tr("%1 of %2 min").arg(minutesText(passed)).arg(m_presenter.lesson().minutes)
                                : minutesText(passed));
    setLook(m_passed, "role", whole > 0 && passed > whole ? QStringLiteral("pending") : QStringLiteral("title"));
}

void NotesView::fillSteps()
{
    auto* menu = m_begin->menu();
    menu->clear();
    const auto live = m_presenter.live();
    if (!live)
        return m_notedLab.clear(); // retried once the steps are known
    for (int i = 0; i < int(live->guide.steps.size()); ++i) {
        const auto name = QStringLiteral("%1  %2").arg(i + 1).arg(shownLine(live->guide.steps[std::size_t(i)].title));
        menu->addAction(shownName(name), this, [this, i] { Q_EMIT stepWanted(i); });
    }
    m_begin->setVisible(!menu->isEmpty());
}

void NotesView::keyPressEvent(QKeyEvent* event)
{
    if (m_pages->currentWidget() == m_editor) {
        if (event->key() == Qt::Key_Escape)
            return edit(false);
        return QWidget::keyPressEvent(event);
    }
    if (!m_presenter.take(*event))
        QWidget::keyPressEvent(event);
}

bool NotesView::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::KeyPress)
        return QWidget::eventFilter(watched, event);
    const auto& key = static_cast<const QKeyEvent&>(*event);
    return key.key() != Qt::Key_Space && m_presenter.take(key);
}

void NotesView::closeEvent(QCloseEvent* event)
{
    event->ignore();
    Q_EMIT m_presenter.endWanted();
}

void NotesView::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    constexpr int wideFrom = 70; // in characters
    m_columns->setDirection(width() >= wideFrom * Theme::letter() ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

void NotesView::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_back->setIcon(symbolIcon(Symbol::Back, colors.text));
    m_again->setIcon(symbolIcon(Symbol::Reset, colors.text));
    m_text->setFont(Theme::font(m_notesScale));
    m_editor->setFont(Theme::font(m_notesScale));
    m_coming->setFont(Theme::font(m_notesScale));
    showList();
    showNotes();
}

} // namespace halab::app
