#include "gui/inspector/configuration/find_bar.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr int searchMatchesMax = 2000; ///< Maximum number of matches that a search finds. Further matches are ignored.
constexpr int findBarMargin = 10, queryFieldCharsMin = 5, queryFieldCharsMax = 12;

} // namespace

FindBar::FindBar(QPlainTextEdit* editor)
    : QFrame(editor)
    , m_editor(*editor)
    , m_queryField(new QLineEdit(this))
    , m_countLabel(new QLabel(this))
    , m_replaceRow(new QWidget(this))
    , m_replacementField(new QLineEdit(m_replaceRow))
{
    setObjectName(QStringLiteral("findBar"));
    setProperty("card", "true");
    setAutoFillBackground(true);
    setCursor(Qt::ArrowCursor);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(6, 5, 6, 5);
    column->setSpacing(4);
    auto* row = new QHBoxLayout;
    column->addLayout(row);
    column->addWidget(m_replaceRow);
    buildReplaceRow();
    m_queryField->setObjectName(QStringLiteral("findText"));
    m_queryField->setAccessibleName(tr("Find in this file"));
    m_queryField->setPlaceholderText(tr("Find"));
    m_queryField->installEventFilter(this);
    m_countLabel->setObjectName(QStringLiteral("findCount"));
    m_countLabel->setProperty("role", "muted");
    auto* previousButton = makeIconButton(this, "findBefore", tr("Previous match"), QStringLiteral("Shift+F3"));
    auto* nextButton = makeIconButton(this, "findNext", tr("Next match"), QStringLiteral("F3"));
    auto* closeButton = makeIconButton(this, "findClose", tr("Close"), QStringLiteral("Esc"));
    for (QWidget* widget :
        std::initializer_list<QWidget*>{m_queryField, m_countLabel, previousButton, nextButton, closeButton})
        row->addWidget(widget);
    const auto applyTheme = [this, previousButton, nextButton, closeButton] {
        const auto color = Theme::instance().colors().text;
        previousButton->setIcon(symbolIcon(Symbol::Up, color));
        nextButton->setIcon(symbolIcon(Symbol::Down, color));
        closeButton->setIcon(symbolIcon(Symbol::Cross, color));
        m_queryField->setMinimumWidth(queryFieldCharsMin * Theme::letter()); // Lets the bar fit a narrow editor.
        m_queryField->setMaximumWidth(queryFieldCharsMax * Theme::letter());
    };
    connect(previousButton, &QToolButton::clicked, this, [this] { goToMatch(-1); });
    connect(nextButton, &QToolButton::clicked, this, [this] { goToMatch(1); });
    connect(closeButton, &QToolButton::clicked, this, &FindBar::close);
    connect(m_queryField, &QLineEdit::textChanged, this, [this] {
        updateMatches();
        if (!m_matches.isEmpty()) { // Search from the cursor.
            auto cursor = m_editor.textCursor();
            cursor.setPosition(cursor.selectionStart());
            m_editor.setTextCursor(cursor);
            goToMatch(1);
        }
    });
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
    hide();
}

void FindBar::buildReplaceRow()
{
    m_replacementField->setObjectName(QStringLiteral("replaceText"));
    m_replacementField->setAccessibleName(tr("Replace with"));
    m_replacementField->setPlaceholderText(tr("Replace with"));
    m_replacementField->installEventFilter(this);
    auto* allButton = makePushButton(m_replaceRow, "replaceAll", tr("Replace all"));
    allButton->installEventFilter(this); // the editor must not get its Enter
    connect(allButton, &QPushButton::clicked, this, &FindBar::replaceAllMatches);
    auto* row = new QHBoxLayout(m_replaceRow);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(m_replacementField, 1);
    row->addWidget(allButton);
}

void FindBar::replaceMatch()
{
    if (!m_editor.isReadOnly() && m_matches.contains(m_editor.textCursor()))
        m_editor.insertPlainText(m_replacementField->text());
    goToMatch(1);
}

void FindBar::replaceAllMatches()
{
    if (m_editor.isReadOnly())
        return;
    auto matches = std::exchange(m_matches, {});
    auto undoStep = m_editor.textCursor();
    undoStep.beginEditBlock();
    for (auto& match : matches)
        match.insertText(m_replacementField->text());
    undoStep.endEditBlock();
    updateMatches();
}

void FindBar::open(bool withReplacement)
{
    m_replaceRow->setVisible(withReplacement && !m_editor.isReadOnly());
    const auto selected = m_editor.textCursor().selectedText();
    show();
    raise();
    if (!selected.isEmpty() && !selected.contains(QChar::ParagraphSeparator))
        m_queryField->setText(selected);
    updateMatches();
    updatePosition();
    m_queryField->setFocus(Qt::ShortcutFocusReason);
    m_queryField->selectAll();
}

void FindBar::close()
{
    hide();
    m_editor.setFocus(Qt::OtherFocusReason);
    Q_EMIT matchesChanged();
}

void FindBar::updateMatches()
{
    m_matches.clear();
    const auto query = m_queryField->text();
    auto match = query.isEmpty() ? QTextCursor() : m_editor.document()->find(query);
    for (; !match.isNull() && m_matches.size() < searchMatchesMax; match = m_editor.document()->find(query, match))
        m_matches << match;
    updateCountLabel();
    Q_EMIT matchesChanged();
}

void FindBar::goToMatch(int direction)
{
    if (m_matches.isEmpty())
        return;
    const auto cursor = m_editor.textCursor();
    const bool isAtMatch = std::ranges::any_of(m_matches, [&](const QTextCursor& match) {
        return match.selectionStart() == cursor.selectionStart() && match.selectionEnd() == cursor.selectionEnd();
    });
    const int from = cursor.selectionStart() + (isAtMatch && direction > 0 ? 1 : 0);
    auto target = direction > 0 ? m_matches.front() : m_matches.back(); // Wrap around.
    for (qsizetype i = 0; i < m_matches.size(); ++i) {
        const auto& match = m_matches[direction > 0 ? m_matches.size() - 1 - i : i];
        if (direction > 0 ? match.selectionStart() >= from : match.selectionStart() < from)
            target = match;
    }
    m_editor.setTextCursor(target);
    m_editor.centerCursor();
    updateCountLabel();
    Q_EMIT matchesChanged();
}

void FindBar::updateCountLabel()
{
    const int at = m_editor.textCursor().selectionStart();
    const auto current = std::ranges::find(m_matches, at, &QTextCursor::selectionStart);
    m_countLabel->setText(m_queryField->text().isEmpty() ? QString()
            : m_matches.isEmpty()                        ? tr("No match")
                                                         : tr("%1 of %2")
                                        .arg(current == m_matches.end() ? 0 : current - m_matches.begin() + 1)
                                        .arg(m_matches.size()));
    updatePosition();
}

void FindBar::updatePosition()
{
    const int scrollBarWidth = m_editor.verticalScrollBar()->isVisible() ? m_editor.verticalScrollBar()->width() : 0;
    const int availableWidth = m_editor.width() - scrollBarWidth - 2 * findBarMargin;
    const auto size = sizeHint().boundedTo({std::max(availableWidth, 0), sizeHint().height()});
    setGeometry(m_editor.width() - scrollBarWidth - findBarMargin - size.width(), findBarMargin / 2, size.width(),
        size.height());
}

QList<QTextEdit::ExtraSelection> FindBar::matchHighlights() const
{
    QList<QTextEdit::ExtraSelection> out;
    if (isHidden())
        return out;
    const auto& theme = Theme::instance();
    for (const auto& match : m_matches) {
        QTextEdit::ExtraSelection mark;
        mark.cursor = match;
        const bool isCurrent = match.selectionStart() == m_editor.textCursor().selectionStart();
        mark.format.setBackground(theme.soft(isCurrent ? theme.colors().accent : theme.colors().pending));
        out << mark;
    }
    return out;
}

/// Handles Ctrl+F, Enter, F3 and Esc, overriding the window's shortcuts.
bool FindBar::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress)
        return QFrame::eventFilter(watched, event);
    const auto* key = static_cast<QKeyEvent*>(event);
    const bool isBack = key->modifiers() & Qt::ShiftModifier;
    const bool isFind = key->key() == Qt::Key_F && key->modifiers() == Qt::ControlModifier;
    const bool isNavigation = key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter || key->key() == Qt::Key_F3;
    if (!isFind && !isNavigation && key->key() != Qt::Key_Escape)
        return QFrame::eventFilter(watched, event);
    event->accept();
    if (event->type() == QEvent::ShortcutOverride)
        return true;
    if (isFind)
        m_queryField->selectAll();
    else if (isNavigation && key->key() != Qt::Key_F3 && watched != m_queryField)
        watched == m_replacementField ? replaceMatch() : replaceAllMatches();
    else if (isNavigation)
        goToMatch(isBack ? -1 : 1);
    else
        close();
    return true;
}

} // namespace halab::app
