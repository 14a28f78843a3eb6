#include "gui/inspector/configuration/find_bar.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/small_pieces.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QToolButton>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int foundMax = 2000; ///< Further matches are ignored.
constexpr int besideEditor = 10, fieldLeast = 5, fieldMost = 12;

} // namespace

FindBar::FindBar(QPlainTextEdit* editor)
    : QFrame(editor)
    , m_editor(*editor)
    , m_text(new QLineEdit(this))
    , m_count(new QLabel(this))
{
    setObjectName(QStringLiteral("findBar"));
    setProperty("card", "true");
    setAutoFillBackground(true);
    setCursor(Qt::ArrowCursor);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(6, 5, 6, 5);
    row->setSpacing(4);
    m_text->setObjectName(QStringLiteral("findText"));
    m_text->setAccessibleName(tr("Find in this file"));
    m_text->setPlaceholderText(tr("Find"));
    m_text->installEventFilter(this);
    m_count->setObjectName(QStringLiteral("findCount"));
    m_count->setProperty("role", "muted");
    auto* before = makeIconButton(this, "findBefore", tr("Previous match"), QStringLiteral("Shift+F3"));
    auto* next = makeIconButton(this, "findNext", tr("Next match"), QStringLiteral("F3"));
    auto* end = makeIconButton(this, "findClose", tr("Close"), QStringLiteral("Esc"));
    for (QWidget* widget : std::initializer_list<QWidget*>{m_text, m_count, before, next, end})
        row->addWidget(widget);
    const auto dress = [this, before, next, end] {
        const auto color = Theme::instance().colors().text;
        before->setIcon(symbolIcon(Symbol::Up, color));
        next->setIcon(symbolIcon(Symbol::Down, color));
        end->setIcon(symbolIcon(Symbol::Cross, color));
        m_text->setMinimumWidth(fieldLeast * Theme::letter()); // Lets the bar fit a narrow editor.
        m_text->setMaximumWidth(fieldMost * Theme::letter());
    };
    connect(before, &QToolButton::clicked, this, [this] { go(-1); });
    connect(next, &QToolButton::clicked, this, [this] { go(1); });
    connect(end, &QToolButton::clicked, this, &FindBar::close);
    connect(m_text, &QLineEdit::textChanged, this, [this] {
        look();
        if (!m_found.isEmpty()) { // Search from the cursor.
            auto cursor = m_editor.textCursor();
            cursor.setPosition(cursor.selectionStart());
            m_editor.setTextCursor(cursor);
            go(1);
        }
    });
    connect(&Theme::instance(), &Theme::changed, this, dress);
    dress();
    hide();
}

void FindBar::open()
{
    const auto selected = m_editor.textCursor().selectedText();
    show();
    raise();
    if (!selected.isEmpty() && !selected.contains(QChar::ParagraphSeparator))
        m_text->setText(selected);
    look();
    place();
    m_text->setFocus(Qt::ShortcutFocusReason);
    m_text->selectAll();
}

void FindBar::close()
{
    hide();
    m_editor.setFocus(Qt::OtherFocusReason);
    Q_EMIT changed();
}

void FindBar::look()
{
    m_found.clear();
    const auto wanted = m_text->text();
    auto at = wanted.isEmpty() ? QTextCursor() : m_editor.document()->find(wanted);
    for (; !at.isNull() && m_found.size() < foundMax; at = m_editor.document()->find(wanted, at))
        m_found << at;
    tell();
    Q_EMIT changed();
}

void FindBar::go(int by)
{
    if (m_found.isEmpty())
        return;
    const auto cursor = m_editor.textCursor();
    const bool isAtMatch = std::any_of(m_found.begin(), m_found.end(), [&](const QTextCursor& one) {
        return one.selectionStart() == cursor.selectionStart() && one.selectionEnd() == cursor.selectionEnd();
    });
    const int from = cursor.selectionStart() + (isAtMatch && by > 0 ? 1 : 0);
    auto wanted = by > 0 ? m_found.front() : m_found.back(); // Wrap around.
    for (qsizetype i = 0; i < m_found.size(); ++i) {
        const auto& one = m_found[by > 0 ? m_found.size() - 1 - i : i];
        if (by > 0 ? one.selectionStart() >= from : one.selectionStart() < from)
            wanted = one;
    }
    m_editor.setTextCursor(wanted);
    m_editor.centerCursor();
    tell();
    Q_EMIT changed();
}

void FindBar::tell()
{
    const int at = m_editor.textCursor().selectionStart();
    const auto now = std::find_if(
        m_found.begin(), m_found.end(), [&](const QTextCursor& one) { return one.selectionStart() == at; });
    m_count->setText(m_text->text().isEmpty() ? QString()
            : m_found.isEmpty()
            ? tr("No match")
            : tr("%1 of %2").arg(now == m_found.end() ? 0 : now - m_found.begin() + 1).arg(m_found.size()));
    place();
}

void FindBar::place()
{
    const int bar = m_editor.verticalScrollBar()->isVisible() ? m_editor.verticalScrollBar()->width() : 0;
    const int room = m_editor.width() - bar - 2 * besideEditor;
    const auto size = sizeHint().boundedTo({std::max(room, 0), sizeHint().height()});
    setGeometry(m_editor.width() - bar - besideEditor - size.width(), besideEditor / 2, size.width(), size.height());
}

QList<QTextEdit::ExtraSelection> FindBar::marks() const
{
    QList<QTextEdit::ExtraSelection> out;
    if (isHidden())
        return out;
    const auto& theme = Theme::instance();
    for (const auto& one : m_found) {
        QTextEdit::ExtraSelection mark;
        mark.cursor = one;
        const bool isNow = one.selectionStart() == m_editor.textCursor().selectionStart();
        mark.format.setBackground(theme.soft(isNow ? theme.colors().accent : theme.colors().pending));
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
    const bool isGo = key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter || key->key() == Qt::Key_F3;
    if (!isFind && !isGo && key->key() != Qt::Key_Escape)
        return QFrame::eventFilter(watched, event);
    event->accept();
    if (event->type() == QEvent::ShortcutOverride)
        return true;
    if (isFind)
        m_text->selectAll();
    else if (isGo)
        go(isBack ? -1 : 1);
    else
        close();
    return true;
}

} // namespace halab::app
