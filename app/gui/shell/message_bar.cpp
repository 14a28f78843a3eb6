#include "gui/shell/message_bar.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QTimer>

#include <utility>

namespace halab::app {

MessageBar::MessageBar(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("canvasBar"));
    auto* row = new QHBoxLayout(this);
    setAttribute(Qt::WA_TransparentForMouseEvents);
    auto* card = new QFrame(this);
    card->setProperty("card", "warning");
    auto* inside = new QHBoxLayout(card);
    inside->setContentsMargins(14, 8, 14, 8);
    m_text = new WrapLabel(card);
    m_text->setObjectName(QStringLiteral("message"));
    inside->addWidget(m_text, 1);
    row->addWidget(card);
    hide();
}

void MessageBar::placeIn(QBoxLayout& column, int index)
{
    if (column.indexOf(this) >= 0)
        return;
    const bool isShown = !isHidden();
    m_view = nullptr;
    layout()->setContentsMargins(16, 0, 16, 6);
    column.insertWidget(index, this);
    setVisible(isShown);
}

void MessageBar::placeOver(QWidget& view)
{
    if (std::exchange(m_view, &view) == &view)
        return;
    const bool isShown = !isHidden();
    parentWidget()->layout()->removeWidget(this);
    setParent(view.parentWidget());
    layout()->setContentsMargins(0, 0, 0, 0);
    view.installEventFilter(this);
    followView();
    setVisible(isShown);
}

bool MessageBar::eventFilter(QObject* /*watched*/, QEvent* event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::Move)
        followView();
    return false;
}

void MessageBar::followView()
{
    constexpr int margin = 16;
    if (!m_view)
        return;
    const int wanted =
        std::min(m_text->fontMetrics().horizontalAdvance(m_text->text()) + 3 * margin, m_view->width() - 2 * margin);
    const QMargins padding = m_text->parentWidget()->layout()->contentsMargins();
    const int textHeight = m_text->heightForWidth(wanted - padding.left() - padding.right());
    setGeometry(m_view->x() + (m_view->width() - wanted) / 2, m_view->y() + 4, wanted,
        textHeight + padding.top() + padding.bottom());
    raise();
}

void MessageBar::display(const QString& text, const char* look)
{
    constexpr int messageShownMs = 6000;
    m_text->setText(sanitizeText(text));
    setLook(m_text->parentWidget(), "card", QString::fromLatin1(look));
    followView();
    show();
    QTimer::singleShot(messageShownMs, this, [this, number = ++m_messageCount] {
        if (number == m_messageCount)
            hide();
    });
    Q_EMIT messageShown(m_text->text());
}

} // namespace halab::app
