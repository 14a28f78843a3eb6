#pragma once

#include <QWidget>

namespace halab::app {

class QrCodeView;

/// Shows on a scene where the audience joins: a QR code, and the address below it. Both fill the widget.
class JoinPanel : public QWidget {
public:
    explicit JoinPanel(QWidget* parent);

    /// An empty `url` hides the panel.
    void setUrl(const QString& url);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    int addressHeight() const { return width() / 6; }

    QrCodeView* m_code;
    QString m_address;
};

} // namespace halab::app
