#pragma once

#include <QImage>
#include <QWidget>

namespace halab::app {

/// Shows a text as a QR code, as large as it fits. It is black on white in every theme, because cameras need that.
class QrCodeView : public QWidget {
public:
    using QWidget::QWidget;

    void setText(const QString& text);
    /// Returns false if the text is empty or too long, or if this build lacks the library qrcodegencpp.
    bool hasCode() const { return !m_modules.isNull(); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString m_text;
    QImage m_modules; ///< One pixel for each module, with the quiet zone.
};

} // namespace halab::app
