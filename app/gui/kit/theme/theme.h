#pragma once

// The look: two palettes, fonts, one style sheet. Colours carry meaning (gossip is blue, an
// alert is red, …) and never do so alone: a shape or a word says the same.

#include "gui/kit/theme/repolisher.h"

#include <QColor>
#include <QFont>
#include <QList>
#include <QObject>

class QWidget;

namespace halab::app {

/// Of the words of an expression.
struct SyntaxPalette {
    QColor function, aggregation, keyword, metric, label, string, number, sign, comment, unknown;
};

struct Palette {
    // surfaces
    QColor window, panel, canvas, hairline, text, muted, accent, accentSoft, onAccent;
    QColor accentText; ///< words in the accent's colour, also on accentSoft
    // meanings
    QColor scrape, alert, gossip, notification, ok, pending;
    SyntaxPalette syntax;
    QList<QColor> lines; ///< of a chart, told apart by hue and lightness
};

class Theme : public QObject {
    Q_OBJECT

public:
    enum class Mode {
        System,
        Light,
        Dark,
        Projector, ///< black on white, and strong colours: a projector in a bright room washes out the others
    };
    /// For who sees, hits or follows less well.
    struct Accessibility {
        bool strongContrast = false; ///< 7:1 and more
        bool lessMotion = false;     ///< nothing travels or turns
        bool largeTargets = false;   ///< 44 pixels and more

        bool operator==(const Accessibility&) const = default;
    };

    static Theme& instance();

    const Palette& colors() const { return m_colors; }
    bool isDark() const { return m_dark; }
    Mode mode() const { return m_mode; }

    /// Sets fonts, palette and style sheet of the application, as far as they change.
    void apply(Mode mode);
    void toggle();
    void setAccessibility(const Accessibility& wanted);
    const Accessibility& accessibility() const { return m_accessibility; }

    /// Of all text; 1 at first. What is outside the bounds becomes the nearest.
    void setTextScale(qreal scale);
    qreal textScale() const { return m_textScale; }
    static constexpr qreal textScaleMin = 0.8, textScaleMax = 2;

    /// The colour of a meaning by its name: alert, gossip, notification, ok, pending, scrape; else muted.
    QColor meaning(const QString& name) const;
    /// `color` thinned out on a panel: the fill behind a word of that colour.
    QColor soft(const QColor& color) const;
    /// `color` made strong enough to be read (4.5:1) on `ground`.
    QColor readable(const QColor& color, const QColor& ground) const;
    /// The ratio of WCAG 2 between two colours, 1 to 21.
    static double contrast(const QColor& a, const QColor& b);
    /// Returns the opaque colour that consists of `share` (0 to 1) of `a`, and the rest of `b`.
    static QColor mix(const QColor& a, const QColor& b, qreal share);

    static QFont font(qreal scale = 1.0, QFont::Weight weight = QFont::Normal);
    static QFont mono(qreal scale = 1.0);
    /// The height of ordinary text in pixels (13 at first): the measure for widths that have to follow the text.
    static int letter();
    /// How high something that is pressed has to be, where `usual` is enough for most.
    static int target(int usual);

Q_SIGNALS:
    void changed();

private:
    Theme() = default;
    QString styleSheet() const;

    Palette m_colors;
    Mode m_mode = Mode::System;
    bool m_dark = false;
    Accessibility m_accessibility;
    qreal m_textScale = 1;
    QString m_sheet;
    Repolisher m_repolisher;
};

/// Sets the dynamic property that the style sheet looks at, and has the widget styled again.
void setLook(QWidget* widget, const char* property, const QString& value);

} // namespace halab::app
