#pragma once

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrapped_text.h"

#include <QPushButton>
#include <QResizeEvent>
#include <QStyleOptionButton>
#include <QStylePainter>

#include <algorithm>

namespace halab::app {

/// Its text comes from a lab and may be long: it breaks into lines where the guide is narrow.
class SentenceButton : public QPushButton {
public:
    SentenceButton(const QString& title, QWidget* parent)
        : QPushButton(shownName(title), parent)
        , m_title(title)
    {
        setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        connect(&Theme::instance(), &Theme::changed, this, [this] { fit(); });
    }

    QSize sizeHint() const override { return {beside * 12, textHeight() + 2 * above}; }
    QSize minimumSizeHint() const override { return {beside * 6, textHeight() + 2 * above}; }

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
        drawWrappedText(painter, {beside, (this->height() - height) / 2, textWidth(), height}, m_title);
    }
    void resizeEvent(QResizeEvent* event) override
    {
        QPushButton::resizeEvent(event);
        if (event->oldSize().width() != width())
            fit();
    }
    void showEvent(QShowEvent* event) override
    {
        QPushButton::showEvent(event);
        fit();
    }

private:
    /// The style sheet's least height is that of one line, and counts for more than minimumSizeHint(). It comes back
    /// with each change of the theme: at once, or when a hidden button is shown.
    void fit()
    {
        setMinimumHeight(std::max(Theme::target(0), textHeight() + 2 * above));
        updateGeometry(); // also where the least height is the same: the layout remembers the hint for another width
    }

    static constexpr int beside = 12, above = 7;

    int textWidth() const { return std::max(beside * 4, width() - 2 * beside); }
    int textHeight() const { return wrappedTextHeight(m_title, font(), textWidth()); }

    QString m_title;
};

} // namespace halab::app
