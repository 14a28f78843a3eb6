#include "gui/inspector/pages/filtered_text_page.h"

#include "gui/kit/theme/theme.h"

#include <QScrollBar>
#include <QVBoxLayout>

namespace halab::app {

FilteredTextPage::FilteredTextPage(const QString& accessibleName, QWidget* parent)
    : InspectorPage(parent)
    , m_filter(new QLineEdit(this))
    , m_text(new QPlainTextEdit(this))
{
    constexpr int filterLengthMax = 200;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 2, 8, 0);
    column->setSpacing(2);
    column->addWidget(m_filter);
    column->addWidget(m_text);
    m_filter->setObjectName(QStringLiteral("lineFilter"));
    m_filter->setAccessibleName(tr("Filter the lines"));
    m_filter->setPlaceholderText(tr("Filter by words. !word hides its lines."));
    m_filter->setMaxLength(filterLengthMax);
    connect(m_filter, &QLineEdit::textChanged, this, &InspectorPage::changed);
    m_text->setReadOnly(true);
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setAccessibleName(accessibleName);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_text->setTabChangesFocus(true);
    const auto applyTheme = [this] { m_text->setFont(Theme::mono(0.95)); };
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
}

void FilteredTextPage::showText(const QString& text)
{
    if (m_text->toPlainText() == text)
        return;
    const int position = m_text->verticalScrollBar()->value();
    m_text->setPlainText(text);
    m_text->verticalScrollBar()->setValue(position);
}

} // namespace halab::app
