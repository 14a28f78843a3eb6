#pragma once

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrapped_text.h"

#include <QPushButton>
#include <QResizeEvent>
#include <QStyleOptionButton>
#include <QStylePainter>

#include <algorithm>

namespace halab::app {

/// A push button that wraps its text, for long labels that come from a lab.
class WrappingButton : public QPushButton {
public:
    WrappingButton(const QString& title, QWidget* parent)
        : QPushButton(sanitizeLabel(title), parent)
        , m_title(title)
    {
        setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        connect(&Theme::instance(), &Theme::changed, this, [this] { updateMinimumHeight(); });
    }

    QSize sizeHint() const override { return {horizontalPadding * 12, textHeight() + 2 * verticalPadding}; }
    QSize minimumSizeHint() const override { return {horizontalPadding * 6, textHeight() + 2 * verticalPadding}; }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        QStylePainter painter(this);
        QStyleOptionButton option;
        initStyleOption(&option);
        option.text.clear();
        painter.drawControl(QStyle::CE_PushButton, option);
        painter.setFont(font());
        painter.setPen(Theme::instance().colors().text);
        const int height = textHeight();
        drawWrappedText(painter, {horizontalPadding, (this->height() - height) / 2, textWidth(), height}, m_title);
    }
    void resizeEvent(QResizeEvent* event) override
    {
        QPushButton::resizeEvent(event);
        if (event->oldSize().width() != width())
            updateMinimumHeight();
    }
    void showEvent(QShowEvent* event) override
    {
        QPushButton::showEvent(event);
        updateMinimumHeight();
    }

private:
    /// Sets the button's minimum height to fit the wrapped text. minimumSizeHint() is not enough, because the style
    /// sheet's one-line minimum height takes precedence. A theme change restores the style sheet's height, either
    /// immediately or when a hidden button is next shown. Call this again in both cases.
    void updateMinimumHeight()
    {
        setMinimumHeight(std::max(Theme::target(0), textHeight() + 2 * verticalPadding));
        updateGeometry(); // even if the height is unchanged: the layout has cached the hint for the old width
    }

    static constexpr int horizontalPadding = 12, verticalPadding = 7;

    int textWidth() const { return std::max(horizontalPadding * 4, width() - 2 * horizontalPadding); }
    int textHeight() const { return wrappedTextHeight(m_title, font(), textWidth()); }

    QString m_title;
};

} // namespace halab::app
