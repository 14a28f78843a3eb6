// Tests that our AWS Signature Version 4 matches the AWS SDK's. The request was captured from the real Alertmanager
// 0.25 by a local server.

#include "base/rfc3339.h"
#include "host/outbound/aws_signature.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::outbound;

class AwsSignatureTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void matchesSignatureOfRealAlertmanager()
    {
        const std::string body = "Action=Publish&Message=line+one%0Aline+%2B+two+%2F+%C3%A4&MessageAttributes=&Subject="
                                 "%5BFIRING%3A1%5D+Atarget+%28page+target%29&TargetArn=arn%3Aaws%3Asns%3Aus-east-2%3A"
                                 "123456789012%3Aendpoint%2Fx&Version=2010-03-31";
        const auto signature =
            signForAws({.accessKey = "AKID", .secretKey = "SECRET", .region = "us-east-2", .service = "sns"}, "POST",
                *parseUrl("http://127.0.0.1:18999/"),
                {{"Content-Type", "application/x-www-form-urlencoded; charset=utf-8"}}, body,
                parseRfc3339("2026-12-20T08:37:07Z")->instant);
        QCOMPARE(signature.value("X-Amz-Date"), std::string("20261220T083707Z"));
        QCOMPARE(signature.value("Authorization"),
            std::string("AWS4-HMAC-SHA256 Credential=AKID/20261220/us-east-2/sns/aws4_request, "
                        "SignedHeaders=content-length;content-type;host;x-amz-date, "
                        "Signature=fae3bed258945ca2f81d8f37941f4d36b43ca182095457f6e438a4b97ae5a181"));
    }
};

HALAB_TEST(AwsSignatureTest, "aws_signature")
#include "aws_signature_test.moc"
