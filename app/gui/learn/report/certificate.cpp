#include "gui/learn/report/certificate.h"

#include "base/words.h"
#include "gui/kit/theme/shapes.h"
#include "gui/learn/report/paper.h"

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
constexpr qreal pageWide = 210, pageEdge = 22, textWide = pageWide - 2 * pageEdge, footAt = 270, columnGap = 10;

class CertificatePage {
    Q_DECLARE_TR_FUNCTIONS(Certificate)

public:
    CertificatePage(QPdfWriter& writer, const Certificate& certificate)
        : m_writer(writer)
        , m_painter(&writer)
        , m_certificate(certificate)
    {
        m_painter.scale(writer.logicalDpiX() / mmAnInch, writer.logicalDpiY() / mmAnInch);
    }

    void draw()
    {
        drawSign({pageEdge, 20});
        const auto top = drawHead();
        const auto rest = drawFoot();
        drawExercises(top, rest);
        if (!m_showsSkills)
            drawSkillPages();
    }

private:
    static constexpr qreal mmAnInch = 25.4, pointsAnInch = 72;
    /// Font scale factors, relative to 10 points: the default for lists, the smallest legible one, and the step for
    /// shrinking.
    static constexpr qreal listScale = 0.85, readableScale = 0.62, scaleStep = 0.04;

    /// Returns a font whose pixel size is in hundredths of a millimetre, as text() expects.
    static QFont letters(qreal points, QFont::Weight weight = QFont::Normal)
    {
        constexpr int fine = 100; // pixel sizes must be integers
        auto font = paperFont(points, weight);
        font.setPixelSize(qRound(points * mmAnInch / pointsAnInch * fine));
        return font;
    }

    /// Draws wrapped text and returns its height. Only measures if `shouldPaint` is false.
    qreal text(const QPointF& at, qreal width, const QString& words, QFont font, const QColor& color,
        bool isDrawn = true, Qt::Alignment align = Qt::AlignLeft)
    {
        constexpr qreal fine = 100, high = 1e6;
        m_painter.save();
        m_painter.translate(at);
        m_painter.scale(1 / fine, 1 / fine);
        if (needsShaping(words))
            font.setStyleStrategy(QFont::PreferDefault);
        m_painter.setFont(font);
        m_painter.setPen(color);
        QTextOption option(align | Qt::AlignAbsolute | Qt::AlignTop);
        option.setTextDirection(words.isRightToLeft() ? Qt::RightToLeft : Qt::LeftToRight);
        option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
        const QRectF room(0, 0, width * fine, high);
        const auto height = m_painter.boundingRect(room, words, option).height() / fine;
        if (isDrawn)
            m_painter.drawText(room, words, option);
        m_painter.restore();
        return height;
    }

    /// Draws a tiny cluster of two Prometheus servers, two Alertmanagers and a receiver.
    void drawSign(const QPointF& at)
    {
        const std::array nodes{
            at + QPointF(2, 2), at + QPointF(2, 12), at + QPointF(15, 2), at + QPointF(15, 12), at + QPointF(28, 7)};
        const std::array colors{m_paper.ok, m_paper.ok, m_paper.accent, m_paper.accent, m_paper.notification};
        m_painter.setPen(QPen(m_paper.muted, 0.25));
        for (const auto& [from, to] :
            std::array<std::pair<int, int>, 7>{{{0, 2}, {0, 3}, {1, 2}, {1, 3}, {2, 3}, {2, 4}, {3, 4}}})
            m_painter.drawLine(nodes[std::size_t(from)], nodes[std::size_t(to)]);
        m_painter.setBrush(Qt::white);
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            m_painter.setPen(QPen(colors[i], 0.7));
            m_painter.drawEllipse(nodes[i], 1.8, 1.8);
        }
    }

    /// Returns the y position below the header.
    qreal drawHead()
    {
        const auto& ink = m_paper.ink;
        const auto course = m_certificate.course.isEmpty() ? usualCourse() : m_certificate.course;
        text({pageEdge, 22}, textWide, tr("Certificate"), letters(13, QFont::DemiBold), m_paper.accent, true,
            Qt::AlignRight);
        qreal y = 46;
        const int nameLetters = m_certificate.name.size() > 32 ? 22 : 30;
        y += text({pageEdge, y}, textWide, m_certificate.name, letters(nameLetters, QFont::DemiBold), ink) + 3;
        y += text({pageEdge, y}, textWide, tr("took part in the course"), letters(11), m_paper.muted) + 1.5;
        y += text({pageEdge, y}, textWide, course, letters(16, QFont::DemiBold), ink) + 1.5;
        y += text({pageEdge, y}, textWide, courseDays(m_certificate.from, m_certificate.to), letters(11),
                 m_paper.muted) +
            7;
        m_painter.fillRect(QRectF(pageEdge, y, textWide, 0.4), m_paper.accent);
        return y + 7;
    }

    /// Returns the y position at which the footer starts.
    qreal drawFoot()
    {
        const auto about = tr("In each exercise, the student works on a running cluster of Prometheus and Alertmanager "
                              "servers. HA Lab checks the result and gives up to 100 points.");
        text({pageEdge, footAt + 5}, textWide, about, letters(8), m_paper.muted);
        if (!m_certificate.isSigned)
            return footAt;
        constexpr qreal lineWide = 70, lineAt = footAt - 8;
        m_painter.fillRect(QRectF(pageEdge + textWide - lineWide, lineAt, lineWide, 0.2), m_paper.muted);
        text({pageEdge + textWide - lineWide, lineAt + 1}, lineWide, tr("Signature of the trainer"), letters(8),
            m_paper.muted);
        return lineAt - 14;
    }

    /// Draws an exercise's title, points and outcomes, and returns their height.
    qreal drawExercise(const QPointF& at, qreal width, qreal scale, const Certificate::Exercise& exercise, bool isDrawn)
    {
        const auto points = tr("%1 points").arg(exercise.points);
        const qreal pointsWide = 20 * scale, tick = 5 * scale;
        qreal y =
            text(at, width - pointsWide, exercise.title, letters(11 * scale, QFont::DemiBold), m_paper.ink, isDrawn);
        text({at.x() + width - pointsWide, at.y() + 0.3 * scale}, pointsWide, points, letters(9 * scale), m_paper.muted,
            isDrawn, Qt::AlignRight);
        y += 0.8 * scale;
        for (const auto& outcome : m_showsSkills ? exercise.outcomes : QStringList()) {
            if (isDrawn)
                drawSymbol(m_painter, QRectF(at.x(), at.y() + y + 0.6 * scale, 3 * scale, 3 * scale), Symbol::Check,
                    m_paper.ok);
            y += text({at.x() + tick, at.y() + y}, width - tick, outcome, letters(10 * scale), m_paper.ink, isDrawn) +
                0.6 * scale;
        }
        return y + (m_showsSkills ? 3.6 : 1.6) * scale;
    }

    /// Draws the passed exercises in one or two columns, and returns the height of the taller column.
    qreal drawColumns(qreal top, int columns, qreal scale, bool isDrawn)
    {
        const qreal width = (textWide - columnGap * (columns - 1)) / columns;
        QList<const Certificate::Exercise*> passed;
        for (const auto& exercise : m_certificate.exercises)
            if (exercise.isPassed)
                passed << &exercise;
        qreal whole = 0;
        for (const auto* exercise : std::as_const(passed))
            whole += drawExercise({0, 0}, width, scale, *exercise, false);
        qreal y = 0, highest = 0;
        int column = 0;
        for (const auto* exercise : std::as_const(passed)) {
            const qreal high = drawExercise({0, 0}, width, scale, *exercise, false);
            if (column + 1 < columns && y + high / 2 > whole / columns) {
                ++column;
                y = 0;
            }
            drawExercise({pageEdge + column * (width + columnGap), top + y}, width, scale, *exercise, isDrawn);
            y += high;
            highest = std::max(highest, y);
        }
        return highest;
    }

    /// Draws the exercises at the largest scale that fits between `top` and `end`.
    void drawExercises(qreal top, qreal end)
    {
        constexpr int oneColumnMax = 4;
        constexpr qreal smallest = 0.5, headingHigh = 7.5;
        end -= drawOthers(end);
        const int columns = m_certificate.passed() > oneColumnMax ? 2 : 1;
        m_showsSkills = top + headingHigh + drawColumns(top, columns, readableScale, false) <= end;
        if (m_certificate.passed() > 0)
            drawHeading(top, m_showsSkills ? tr("Completed exercises and new skills") : tr("Completed exercises"));
        top += headingHigh;
        qreal scale = !m_showsSkills ? listScale : columns == 1 ? 1.25 : 1;
        while (scale > smallest && top + drawColumns(top, columns, scale, false) > end)
            scale -= scaleStep;
        drawColumns(top, columns, scale, true);
    }

    void drawHeading(qreal top, const QString& words)
    {
        text({pageEdge, top}, textWide, words, letters(9.5, QFont::DemiBold), m_paper.muted);
    }

    /// Draws the skills in two columns, on as many extra pages as needed.
    void drawSkillPages()
    {
        constexpr qreal headAt = 16, top = 24, end = 284, width = (textWide - columnGap) / 2;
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
                    drawHeading(headAt, tr("New skills of %1").arg(inOwnDirection(m_certificate.name)));
            }
            y += drawExercise({pageEdge + column * (width + columnGap), y}, width, scale, exercise, true);
        }
    }

    /// Draws the "Also worked on" sentence above the footer, and returns its height.
    qreal drawOthers(qreal end)
    {
        QStringList others;
        for (const auto& exercise : m_certificate.exercises)
            if (!exercise.isPassed)
                others << inOwnDirection(exercise.title);
        if (others.isEmpty())
            return 0;
        const auto words = tr("Also worked on: %1").arg(others.join(QStringLiteral(", ")));
        const auto high = text({0, 0}, textWide, words, letters(9), m_paper.muted, false);
        text({pageEdge, end - high}, textWide, words, letters(9), m_paper.muted);
        return high + 4;
    }

    QPdfWriter& m_writer;
    QPainter m_painter;
    const Certificate& m_certificate;
    const Paper m_paper;
    bool m_showsSkills = true; ///< list the outcomes below each exercise
};

} // namespace

int Certificate::passed() const { return int(std::ranges::count_if(exercises, &Exercise::isPassed)); }

QString usualCourse()
{
    return QCoreApplication::translate("Certificate", "Prometheus and Alertmanager, highly available");
}

QString courseDays(const QDate& from, const QDate& to)
{
    const QLocale locale(QString::fromStdString(Words::language()));
    const auto form = QCoreApplication::translate("Certificate", "d MMMM yyyy", "a date, as QDate::toString has it");
    const auto last = locale.toString(to, form);
    return !from.isValid() || from == to ? last : locale.toString(from, form) + QStringLiteral(" – ") + last;
}

QByteArray certificatePdf(const Certificate& certificate)
{
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    beginPaper(writer, QCoreApplication::translate("Certificate", "Certificate for %1").arg(certificate.name));
    writer.setPageMargins(QMarginsF());
    CertificatePage(writer, certificate).draw();
    return bytes;
}

} // namespace halab::app
