#include "gui/shell/message_bar.h"

#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QTimer>

#include <utility>

namespace halab::app {

MessageBar::MessageBar(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("canvasBar"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(16, 0, 16, 6);
    auto* card = new QFrame(this);
    card->setProperty("card", "warning");
    auto* inside = new QHBoxLayout(card);
    inside->setContentsMargins(14, 8, 14, 8);
    m_text = new WrapLabel(card);
    m_text->setObjectName(QStringLiteral("message"));
    inside->addWidget(m_text, 1);
    m_undo = new QPushButton(tr("Undo"), card);
    m_undo->setObjectName(QStringLiteral("undo"));
    m_undo->hide();
    inside->addWidget(m_undo);
    row->addWidget(card);
    hide();
    connect(m_undo, &QPushButton::clicked, this, [this] {
        hide();
        if (const auto undo = std::exchange(m_undoCommand, {}))
            undo();
        Q_EMIT undone();
    });
}

void MessageBar::showMessage(const QString& text)
{
    constexpr int messageShownMs = 6000;
    m_text->setText(sanitizeText(text));
    m_undo->hide();
    m_undoCommand = {};
    showFor(messageShownMs);
    Q_EMIT messageShown(m_text->text());
}

void MessageBar::offerUndo(const QString& text, std::function<void()> undo)
{
    constexpr int undoShownMs = 20'000; // long enough to reach the button with Tab
    showMessage(text);
    m_undoCommand = std::move(undo);
    m_undo->show();
    showFor(undoShownMs);
}

/// Shows the bar and hides it after `milliseconds`, unless another message has appeared by then.
void MessageBar::showFor(int milliseconds)
{
    show();
    QTimer::singleShot(milliseconds, this, [this, number = ++m_messageCount] {
        if (number == m_messageCount)
            hide();
    });
}

} // namespace halab::app
