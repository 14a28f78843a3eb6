#include "gui/learn/report/certificate.h"

#include "base/i18n.h"
#include "gui/kit/theme/shapes.h"
#include "gui/learn/report/print_style.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QLocale>
#include <QPainter>
#include <QPdfWriter>

#include <algorithm>
#include <array>

namespace halab::app {

namespace {

// The A4 layout, in millimetres.
constexpr qreal pageWidth = 210, pageMargin = 22, contentWidth = pageWidth - 2 * pageMargin, footerTop = 270,
                columnGap = 10;

class CertificatePainter {
    Q_DECLARE_TR_FUNCTIONS(Certificate)

public:
    CertificatePainter(QPdfWriter& writer, const Certificate& certificate)
        : m_writer(writer)
        , m_painter(&writer)
        , m_certificate(certificate)
    {
        m_painter.scale(writer.logicalDpiX() / mmPerInch, writer.logicalDpiY() / mmPerInch);
    }

    void draw()
    {
        drawLogo({pageMargin, 20});
        const auto top = drawHeader();
        const auto bottom = drawFooter();
        drawExercises(top, bottom);
        if (!m_showsSkills)
            drawSkillPages();
    }

private:
    static constexpr qreal mmPerInch = 25.4, pointsPerInch = 72;
    /// Font scale factors, relative to 10 points: the default for lists, the smallest legible one, and the step for
    /// shrinking.
    static constexpr qreal listScale = 0.85, readableScale = 0.62, scaleStep = 0.04;

    /// Returns a font whose pixel size is in hundredths of a millimetre, as text() expects.
    static QFont scaledFont(qreal points, QFont::Weight weight = QFont::Normal)
    {
        constexpr int unitsPerMm = 100; // pixel sizes must be integers
        auto font = printFont(points, weight);
        font.setPixelSize(qRound(points * mmPerInch / pointsPerInch * unitsPerMm));
        return font;
    }

    /// Draws wrapped text and returns its height. If `shouldPaint` is false, returns the height without drawing.
    qreal text(const QPointF& origin, qreal width, const QString& content, QFont font, const QColor& color,
        bool shouldPaint = true, Qt::Alignment align = Qt::AlignLeft)
    {
        constexpr qreal unitsPerMm = 100, unboundedHeight = 1e6;
        m_painter.save();
        m_painter.translate(origin);
        m_painter.scale(1 / unitsPerMm, 1 / unitsPerMm);
        if (needsShaping(content))
            font.setStyleStrategy(QFont::PreferDefault);
        m_painter.setFont(font);
        m_painter.setPen(color);
        QTextOption option(align | Qt::AlignAbsolute | Qt::AlignTop);
        option.setTextDirection(content.isRightToLeft() ? Qt::RightToLeft : Qt::LeftToRight);
        option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
        const QRectF bounds(0, 0, width * unitsPerMm, unboundedHeight);
        const auto height = m_painter.boundingRect(bounds, content, option).height() / unitsPerMm;
        if (shouldPaint)
            m_painter.drawText(bounds, content, option);
        m_painter.restore();
        return height;
    }

    /// Draws a tiny cluster of two Prometheus servers, two Alertmanagers and a receiver.
    void drawLogo(const QPointF& origin)
    {
        const std::array nodes{origin + QPointF(2, 2), origin + QPointF(2, 12), origin + QPointF(15, 2),
            origin + QPointF(15, 12), origin + QPointF(28, 7)};
        const std::array colors{m_colors.ok, m_colors.ok, m_colors.accent, m_colors.accent, m_colors.notification};
        m_painter.setPen(QPen(m_colors.muted, 0.25));
        for (const auto& [from, to] :
            std::array<std::pair<int, int>, 7>{{{0, 2}, {0, 3}, {1, 2}, {1, 3}, {2, 3}, {2, 4}, {3, 4}}})
            m_painter.drawLine(nodes[std::size_t(from)], nodes[std::size_t(to)]);
        m_painter.setBrush(Qt::white);
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            m_painter.setPen(QPen(colors[i], 0.7));
            m_painter.drawEllipse(nodes[i], 1.8, 1.8);
        }
    }

    /// Draws the certificate's heading, the student's name, the course and its dates. Returns the y position below
    /// them, in millimetres.
    qreal drawHeader()
    {
        const auto& ink = m_colors.ink;
        const auto course = m_certificate.course.isEmpty() ? defaultCourseTitle() : m_certificate.course;
        text({pageMargin, 22}, contentWidth, tr("Certificate"), scaledFont(13, QFont::DemiBold), m_colors.accent, true,
            Qt::AlignRight);
        qreal y = 46;
        const int namePointSize = m_certificate.name.size() > 32 ? 22 : 30;
        y += text({pageMargin, y}, contentWidth, m_certificate.name, scaledFont(namePointSize, QFont::DemiBold), ink) +
            3;
        y += text({pageMargin, y}, contentWidth, tr("took part in the course"), scaledFont(11), m_colors.muted) + 1.5;
        y += text({pageMargin, y}, contentWidth, course, scaledFont(16, QFont::DemiBold), ink) + 1.5;
        y += text({pageMargin, y}, contentWidth, formatCourseDates(m_certificate.from, m_certificate.to),
                 scaledFont(11), m_colors.muted) +
            7;
        m_painter.fillRect(QRectF(pageMargin, y, contentWidth, 0.4), m_colors.accent);
        return y + 7;
    }

    /// Draws the explanatory note and the optional signature line. Returns the y position at which the content above
    /// must end, in millimetres.
    qreal drawFooter()
    {
        const auto explanation =
            tr("In each exercise, the student works on a running cluster of Prometheus and Alertmanager "
               "servers. HA Lab checks the result and gives up to 100 points.");
        text({pageMargin, footerTop + 5}, contentWidth, explanation, scaledFont(8), m_colors.muted);
        if (!m_certificate.hasSignatureLine)
            return footerTop;
        constexpr qreal lineWidth = 70, lineY = footerTop - 8;
        m_painter.fillRect(QRectF(pageMargin + contentWidth - lineWidth, lineY, lineWidth, 0.2), m_colors.muted);
        text({pageMargin + contentWidth - lineWidth, lineY + 1}, lineWidth, tr("Signature of the trainer"),
            scaledFont(8), m_colors.muted);
        return lineY - 14;
    }

    /// Draws an exercise's title, points and outcomes, and returns their height.
    qreal drawExercise(
        const QPointF& origin, qreal width, qreal scale, const Certificate::Exercise& exercise, bool shouldPaint)
    {
        const auto points = tr("%1 points").arg(exercise.points);
        const qreal pointsWidth = 20 * scale, checkMarkWidth = 5 * scale;
        qreal y = text(origin, width - pointsWidth, exercise.title, scaledFont(11 * scale, QFont::DemiBold),
            m_colors.ink, shouldPaint);
        text({origin.x() + width - pointsWidth, origin.y() + 0.3 * scale}, pointsWidth, points, scaledFont(9 * scale),
            m_colors.muted, shouldPaint, Qt::AlignRight);
        y += 0.8 * scale;
        for (const auto& outcome : m_showsSkills ? exercise.outcomes : QStringList()) {
            if (shouldPaint)
                drawSymbol(m_painter, QRectF(origin.x(), origin.y() + y + 0.6 * scale, 3 * scale, 3 * scale),
                    Symbol::Check, m_colors.ok);
            y += text({origin.x() + checkMarkWidth, origin.y() + y}, width - checkMarkWidth, outcome,
                     scaledFont(10 * scale), m_colors.ink, shouldPaint) +
                0.6 * scale;
        }
        return y + (m_showsSkills ? 3.6 : 1.6) * scale;
    }

    /// Draws the passed exercises in one or two columns, and returns the height of the taller column.
    qreal drawColumns(qreal top, int columns, qreal scale, bool shouldPaint)
    {
        const qreal width = (contentWidth - columnGap * (columns - 1)) / columns;
        QList<const Certificate::Exercise*> passed;
        for (const auto& exercise : m_certificate.exercises)
            if (exercise.isPassed)
                passed << &exercise;
        qreal totalHeight = 0;
        for (const auto* exercise : std::as_const(passed))
            totalHeight += drawExercise({0, 0}, width, scale, *exercise, false);
        qreal y = 0, tallest = 0;
        int column = 0;
        for (const auto* exercise : std::as_const(passed)) {
            const qreal height = drawExercise({0, 0}, width, scale, *exercise, false);
            if (column + 1 < columns && y + height / 2 > totalHeight / columns) {
                ++column;
                y = 0;
            }
            drawExercise({pageMargin + column * (width + columnGap), top + y}, width, scale, *exercise, shouldPaint);
            y += height;
            tallest = std::max(tallest, y);
        }
        return tallest;
    }

    /// Draws the list of exercises between the y positions `top` and `end`, shrinking the font to fit, down to about
    /// half size. If the skills don't fit legibly, omits them and sets m_showsSkills to false.
    void drawExercises(qreal top, qreal end)
    {
        constexpr int oneColumnMax = 4;
        constexpr qreal scaleMin = 0.5, headingHeight = 7.5;
        end -= drawUnpassedExercises(end);
        const int columns = m_certificate.passedCount() > oneColumnMax ? 2 : 1;
        m_showsSkills = top + headingHeight + drawColumns(top, columns, readableScale, false) <= end;
        if (m_certificate.passedCount() > 0)
            drawHeading(top, m_showsSkills ? tr("Completed exercises and new skills") : tr("Completed exercises"));
        top += headingHeight;
        qreal scale = !m_showsSkills ? listScale : columns == 1 ? 1.25 : 1;
        while (scale > scaleMin && top + drawColumns(top, columns, scale, false) > end)
            scale -= scaleStep;
        drawColumns(top, columns, scale, true);
    }

    void drawHeading(qreal top, const QString& content)
    {
        text({pageMargin, top}, contentWidth, content, scaledFont(9.5, QFont::DemiBold), m_colors.muted);
    }

    /// Draws the passed exercises and the skills that they teach. Uses two columns and as many extra pages as needed.
    void drawSkillPages()
    {
        constexpr qreal headingTop = 16, top = 24, end = 284, width = (contentWidth - columnGap) / 2;
        m_showsSkills = true;
        qreal scale = listScale; // shrink only if that makes everything fit on one page
        while (scale >= readableScale && top + drawColumns(top, 2, scale, false) > end)
            scale -= scaleStep / 2;
        scale = scale < readableScale ? listScale : scale;
        int column = 1;
        qreal y = end;
        for (const auto& exercise : m_certificate.exercises) {
            if (!exercise.isPassed)
                continue;
            if (y + drawExercise({0, 0}, width, scale, exercise, false) > end) {
                column = 1 - column;
                y = top;
                if (column == 0 && m_writer.newPage())
                    drawHeading(headingTop, tr("New skills of %1").arg(isolateRightToLeft(m_certificate.name)));
            }
            y += drawExercise({pageMargin + column * (width + columnGap), y}, width, scale, exercise, true);
        }
    }

    /// Draws the "Also worked on" sentence above the footer, and returns its height.
    qreal drawUnpassedExercises(qreal end)
    {
        QStringList others;
        for (const auto& exercise : m_certificate.exercises)
            if (!exercise.isPassed)
                others << isolateRightToLeft(exercise.title);
        if (others.isEmpty())
            return 0;
        const auto content = tr("Also worked on: %1").arg(others.join(QStringLiteral(", ")));
        const auto height = text({0, 0}, contentWidth, content, scaledFont(9), m_colors.muted, false);
        text({pageMargin, end - height}, contentWidth, content, scaledFont(9), m_colors.muted);
        return height + 4;
    }

    QPdfWriter& m_writer;
    QPainter m_painter;
    const Certificate& m_certificate;
    const PrintColors m_colors;
    bool m_showsSkills = true; ///< True if the skills that each exercise teaches are listed below the exercise.
};

} // namespace

int Certificate::passedCount() const { return int(std::ranges::count_if(exercises, &Exercise::isPassed)); }

QString defaultCourseTitle()
{
    return QCoreApplication::translate("Certificate", "Prometheus and Alertmanager, highly available");
}

QString formatCourseDates(const QDate& from, const QDate& to)
{
    const QLocale locale(QString::fromStdString(I18n::language()));
    const auto dateFormat =
        QCoreApplication::translate("Certificate", "d MMMM yyyy", "a date, as QDate::toString has it");
    const auto last = locale.toString(to, dateFormat);
    return !from.isValid() || from == to ? last : locale.toString(from, dateFormat) + QStringLiteral(" – ") + last;
}

QByteArray certificatePdf(const Certificate& certificate)
{
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    configurePdfWriter(writer, QCoreApplication::translate("Certificate", "Certificate for %1").arg(certificate.name));
    writer.setPageMargins(QMarginsF());
    CertificatePainter(writer, certificate).draw();
    return bytes;
}

} // namespace halab::app
